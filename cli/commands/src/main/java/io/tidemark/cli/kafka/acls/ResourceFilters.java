package io.tidemark.cli.kafka.acls;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;
import picocli.CommandLine.Option;

/** The options that name resources. */
final class ResourceFilters {
    static final String PATTERN_TYPE = "--resource-pattern-type";

    @Option(names = "--topic", paramLabel = "NAME", description = "A topic; '*' for all. Repeatable, like the other resources.")
    private List<String> topics = List.of();

    @Option(names = "--group", paramLabel = "NAME", description = "A consumer group.")
    private List<String> groups = List.of();

    @Option(names = "--transactional-id", paramLabel = "ID", description = "A transactional id.")
    private List<String> transactionalIds = List.of();

    @Option(names = "--delegation-token", paramLabel = "ID", description = "A delegation token.")
    private List<String> delegationTokens = List.of();

    @Option(names = "--user-principal", paramLabel = "PRINCIPAL", description = "A user for whom tokens are created or described.")
    private List<String> userPrincipals = List.of();

    @Option(names = "--cluster", description = "The cluster.")
    private boolean isCluster;

    @Option(names = PATTERN_TYPE, paramLabel = "TYPE", description = "literal (default) or prefixed; for --list and --remove also any, or match for all "
            + "patterns that apply to a name.")
    private PatternType patternType = PatternType.LITERAL;

    PatternType patternType() {
        return patternType;
    }

    /** Returns a filter for each resource. */
    List<ResourcePatternFilter> filters() {
        List<ResourcePatternFilter> all = new ArrayList<>();
        add(all, ResourceType.TOPIC, topics);
        add(all, ResourceType.GROUP, groups);
        add(all, ResourceType.TRANSACTIONAL_ID, transactionalIds);
        add(all, ResourceType.DELEGATION_TOKEN, delegationTokens);
        add(all, ResourceType.USER, userPrincipals);
        if (isCluster)
            all.add(cluster());
        return all;
    }

    static ResourcePatternFilter cluster() {
        return new ResourcePatternFilter(ResourceType.CLUSTER, Resource.CLUSTER_NAME, PatternType.LITERAL);
    }

    private void add(List<ResourcePatternFilter> all, ResourceType type, List<String> names) {
        names.forEach(each -> all.add(new ResourcePatternFilter(type, each.strip(), patternType)));
    }
}
