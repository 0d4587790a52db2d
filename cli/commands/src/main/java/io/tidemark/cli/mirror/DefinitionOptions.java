package io.tidemark.cli.mirror;

import io.tidemark.cli.Converters;
import io.tidemark.common.metadata.record.MirrorChanged;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import picocli.CommandLine.Option;

/** The options for what a mirror copies. */
final class DefinitionOptions {
    /** The given values, by the numbers of their fields. */
    private final Map<Integer, Object> given = new TreeMap<>();

    @Option(names = "--topics", paramLabel = "PATTERN", converter = NamePattern.class, description = "A regular expression for the whole names of the topics to copy (at first: all).")
    void topics(String pattern) {
        given.put(MirrorChanged.TOPICS_FIELD_NUMBER, pattern);
    }

    @Option(names = "--exclude-topics", paramLabel = "PATTERN", converter = NamePattern.class, description = "The topics to leave out.")
    void excludedTopics(String pattern) {
        given.put(MirrorChanged.EXCLUDED_TOPICS_FIELD_NUMBER, pattern);
    }

    @Option(names = "--groups", paramLabel = "PATTERN", converter = NamePattern.class, description = "The groups whose offsets to copy; '' for none (at first: all).")
    void groups(String pattern) {
        given.put(MirrorChanged.GROUPS_FIELD_NUMBER, pattern);
    }

    @Option(names = "--exclude-groups", paramLabel = "PATTERN", converter = NamePattern.class, description = "The groups to leave out, such as those that have moved.")
    void excludedGroups(String pattern) {
        given.put(MirrorChanged.EXCLUDED_GROUPS_FIELD_NUMBER, pattern);
    }

    @Option(names = "--follow-deletes", paramLabel = "PATTERN", converter = NamePattern.class, description = "The topics whose first records are deleted here when the source deletes them (at first: .*-repartition).")
    void followDeletes(String pattern) {
        given.put(MirrorChanged.FOLLOW_DELETES_FIELD_NUMBER, pattern);
    }

    @Option(names = "--copy-access", arity = "1", paramLabel = "true|false", description = "Whether to copy ACLs and quotas (at first: true).")
    void copiesAccess(boolean copies) {
        given.put(MirrorChanged.COPIES_ACCESS_FIELD_NUMBER, copies);
    }

    @Option(names = "--throttle", paramLabel = "SIZE", converter = Converters.ToSize.class, description = "How much all brokers together fetch per second, such as 50MB; 0 for no limit.")
    void throttle(long bytesPerSecond) {
        given.put(MirrorChanged.MAX_BYTES_PER_SECOND_FIELD_NUMBER, bytesPerSecond);
    }

    @Option(names = {"--replicas",
        "--replication-factor"}, paramLabel = "N", description = "The replication factor of new topics; 0 for the source's, but at least this cluster's default.")
    void replicas(int count) {
        given.put(MirrorChanged.REPLICATION_FACTOR_FIELD_NUMBER, count);
    }

    static MirrorChanged defaults(String name) {
        return MirrorChanged.newBuilder().setName(name).setTopics(".*").setGroups(".*")
                .setFollowDeletes(".*-repartition").setCopiesAccess(true).build();
    }

    Set<Integer> fields() {
        return given.keySet();
    }

    MirrorChanged applyTo(MirrorChanged definition) {
        MirrorChanged.Builder changed = definition.toBuilder();
        given.forEach((field, value) -> changed
                .setField(MirrorChanged.getDescriptor().findFieldByNumber(field), value));
        return changed.build();
    }
}
