package io.tidemark.common.admin.configs;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.LogOffsets;
import io.tidemark.common.admin.cluster.TopicLogs;
import io.tidemark.common.admin.cluster.TopicPartitions;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/** Counts records in some topics by their ages and sizes. What the cluster does not tell is unknown, not an error. */
record RecordCounter(ClusterClient cluster, Collection<TopicDescription> topics, long nowMs) {
    /** Records that expire within the default interval of the retention check are gone before anybody can react. */
    static final long HORIZON_MS = TimeUnit.MINUTES.toMillis(5);

    /** Counts the records, from an offset on, that are older than an age or exceed a partition's size. */
    RecordCount beyond(long ms, long bytes, boolean isLocal) throws CommandException {
        Map<TopicPartition, Long> starts = offsets(
                isLocal ? OffsetSpec.earliestLocal() : OffsetSpec.earliest());
        Map<TopicPartition, Long> ends = offsets(OffsetSpec.latest());
        Map<TopicPartition, Long> kept = ms == Reduction.NO_LIMIT ? starts
                : ms <= HORIZON_MS ? ends
                        : offsets(OffsetSpec.forTimestamp(Math.max(0, nowMs + HORIZON_MS - ms)));
        Map<TopicPartition, Long> sizes = bytes == Reduction.NO_LIMIT ? Map.of() : sizes(isLocal);
        return RecordCount.of(partitions(), each -> {
            Long start = starts.get(each);
            Long end = ends.get(each);
            if (start == null || end == null)
                return null;
            if (end <= start)
                return 0L;
            Long firstKept = kept.get(each);
            Long size = bytes == Reduction.NO_LIMIT ? Long.valueOf(0) : sizes.get(each);
            if (firstKept == null || size == null)
                return null;
            return Math.max((firstKept < 0 ? end : firstKept) - start, share(end - start, size, bytes));
        });
    }

    /** Returns how many of a log's records exceed a size, if all are equally large. */
    static long share(long records, long logBytes, long maxBytes) {
        return logBytes <= maxBytes ? 0
                : (long) Math.ceil(records * ((double) (logBytes - maxBytes) / logBytes));
    }

    RecordCount onlyRemote() throws CommandException {
        Map<TopicPartition, Long> starts = offsets(OffsetSpec.earliest());
        Map<TopicPartition, Long> localStarts = offsets(OffsetSpec.earliestLocal());
        return RecordCount.of(partitions(), each -> {
            Long start = starts.get(each);
            Long localStart = localStarts.get(each);
            return start == null || localStart == null ? null : localStart - start;
        });
    }

    /** Nobody knows how much the replicas of a partition without a leader lack. */
    RecordCount leaderless() {
        Map<TopicPartition, TopicPartitionInfo> described = TopicPartitions.byId(topics);
        return RecordCount.of(described.keySet(),
                each -> TopicPartitions.hasLeader(Objects.requireNonNull(described.get(each))) ? 0L : null);
    }

    private List<TopicPartition> partitions() {
        return topics.stream().flatMap(each -> TopicPartitions.of(each).stream()).toList();
    }

    private Map<TopicPartition, Long> offsets(OffsetSpec spec) throws CommandException {
        return new LogOffsets(cluster).available(partitions(), spec).offsets();
    }

    private Map<TopicPartition, Long> sizes(boolean isLocal) throws CommandException {
        TopicLogs logs = TopicLogs.read(cluster, topics);
        Map<TopicPartition, Long> sizes = new HashMap<>();
        TopicPartitions.byId(topics).forEach((id, partition) -> logs.ofLeader(id.topic(), partition)
                .ifPresent(log -> sizes.put(id, log.getLocalBytes() + (isLocal ? 0 : log.getRemoteBytes()))));
        return sizes;
    }
}
