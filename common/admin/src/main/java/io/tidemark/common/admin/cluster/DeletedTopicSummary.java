package io.tidemark.common.admin.cluster;

import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.status.DeletedTopicDescription;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * A deleted topic that can be undeleted.
 *
 * @param keptUntilMs when it is purged at the latest, in milliseconds since 1970
 * @param brokers those that have its replicas
 * @param nameTaken whether another topic has its name now
 * @param diskBytes the size of all its replicas on the brokers that have reported it; empty if none has
 * @param diskBytesComplete whether all its brokers have
 */
public record DeletedTopicSummary(String topic, String id, int partitions, long deletedAtMs, long keptUntilMs,
        List<Integer> brokers, boolean nameTaken, Optional<Long> diskBytes, boolean diskBytesComplete) {
    /** @param sizes its bytes on each broker that has reported them */
    static DeletedTopicSummary of(DeletedTopicDescription topic, long retentionMs, Map<Integer, Long> sizes) {
        long atMs = topic.getDeletedAtMs();
        return new DeletedTopicSummary(topic.getTopic(), UuidValues.toUuid(topic.getTopicId()).toString(),
                topic.getPartitions(),
                atMs, atMs + Math.min(retentionMs, Long.MAX_VALUE - atMs),
                List.copyOf(topic.getBrokersList()), topic.getNameTaken(),
                sizes.values().stream().reduce(Long::sum),
                sizes.keySet().containsAll(topic.getBrokersList()));
    }

    /** Formats the size, such as "2.1 MB" or "at least 700.0 kB". */
    public String size(LongFunction<String> format) {
        return diskBytes.map(bytes -> (diskBytesComplete ? "" : "at least ") + format.apply(bytes))
                .orElse("unknown");
    }
}
