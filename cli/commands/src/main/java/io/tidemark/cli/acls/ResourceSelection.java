package io.tidemark.cli.acls;

import io.tidemark.cli.OptionHints;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import picocli.CommandLine.Option;

/** The options that say which resources ACLs are for. */
final class ResourceSelection implements OptionHints {
    @Option(names = {"-t",
        "--topic"}, paramLabel = "NAME", description = "A topic; '*' for all. Repeatable, like the other resources.")
    private List<String> topics = List.of();

    @Option(names = {"-g", "--group"}, paramLabel = "NAME", description = "A consumer group.")
    private List<String> groups = List.of();

    @Option(names = "--transactional-id", paramLabel = "ID", description = "The transactional id of a producer.")
    private List<String> transactionalIds = List.of();

    @Option(names = "--cluster", description = "The cluster as a whole.")
    private boolean isCluster;

    /** Returns the patterns of the selected resources. */
    List<ResourcePattern> patterns(PatternType pattern) {
        List<ResourcePattern> all = new ArrayList<>();
        topics.forEach(each -> all.add(new ResourcePattern(ResourceType.TOPIC, each, pattern)));
        groups.forEach(each -> all.add(new ResourcePattern(ResourceType.GROUP, each, pattern)));
        transactionalIds
                .forEach(each -> all.add(new ResourcePattern(ResourceType.TRANSACTIONAL_ID, each, pattern)));
        if (isCluster)
            all.add(new ResourcePattern(ResourceType.CLUSTER, Resource.CLUSTER_NAME, PatternType.LITERAL));
        return all;
    }

    /** Returns hints for the options of {@code kafka-acls.sh}. */
    @Override
    public Map<String, String> optionHints() {
        return Map.ofEntries(
                Map.entry("--allow-principal", "use --user NAME"),
                Map.entry("--principal", "use --user NAME"),
                Map.entry("--deny-principal", "use --user NAME --deny"),
                Map.entry("--allow-host", "use --host"),
                Map.entry("--deny-host", "use --host"),
                Map.entry("--resource-pattern-type", "use --prefixed"),
                Map.entry("--idempotent", "producers no longer need this permission"),
                Map.entry("--add", "use 'tidemark acls add'"),
                Map.entry("--remove", "use 'tidemark acls remove'"),
                Map.entry("--list", "use 'tidemark acls list'"));
    }
}
