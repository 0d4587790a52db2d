package io.tidemark.cli.acls;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import picocli.CommandLine.Option;

/** The options that say which resources ACLs are for. */
final class ResourceSelection {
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
}
