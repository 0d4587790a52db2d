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
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.jspecify.annotations.Nullable;

/** Counts records in some topics by their ages and sizes. What the cluster does not tell is unknown, not an error. */
final class RecordCounter {
    /** Records that expire within the default interval of the retention check are gone before anybody can react. */
    static final long HORIZON_MS = TimeUnit.MINUTES.toMillis(5);

    private final Answers answers;
    private final Collection<TopicDescription> topics;
    private final long nowMs;

    /** What the cluster has told about all topics of a counter, which its parts share. */
    private static final class Answers {
        private final ClusterClient cluster;
        private final Collection<TopicDescription> topics;

        /** By the timestamp of the question, or the protocol's code in its place. */
        private final Map<Long, Map<TopicPartition, Long>> offsets = new HashMap<>();
        private @Nullable TopicLogs logs;

        Answers(ClusterClient cluster, Collection<TopicDescription> topics) {
            this.cluster = cluster;
            this.topics = topics;
        }

        Map<TopicPartition, Long> offsets(long timestamp, OffsetSpec spec) throws CommandException {
            Map<TopicPartition, Long> known = offsets.get(timestamp);
            if (known == null) {
                known = new LogOffsets(cluster).available(partitions(topics), spec).offsets();
                offsets.put(timestamp, known);
            }
            return known;
        }

        TopicLogs logs() throws CommandException {
            if (logs == null)
                logs = TopicLogs.read(cluster, topics);
            return logs;
        }
    }

    RecordCounter(ClusterClient cluster, Collection<TopicDescription> topics, long nowMs) {
        this(new Answers(cluster, topics), topics, nowMs);
    }

    private RecordCounter(Answers answers, Collection<TopicDescription> topics, long nowMs) {
        this.answers = answers;
        this.topics = topics;
        this.nowMs = nowMs;
    }

    /** Returns a counter for some of the topics, which repeats no request. */
    RecordCounter only(Set<String> names) {
        return new RecordCounter(answers,
                topics.stream().filter(each -> names.contains(each.name())).toList(), nowMs);
    }

    /** Counts the records, from an offset on, that are older than an age or exceed a partition's size. */
    RecordCount beyond(long ms, long bytes, boolean isLocal) throws CommandException {
        Map<TopicPartition, Long> starts = starts(isLocal);
        Map<TopicPartition, Long> ends = answers.offsets(ListOffsetsRequest.LATEST_TIMESTAMP,
                OffsetSpec.latest());
        long oldestKeptMs = Math.max(0, nowMs + HORIZON_MS - ms);
        Map<TopicPartition, Long> kept = ms == Reduction.NO_LIMIT ? starts
                : ms <= HORIZON_MS ? ends
                        : answers.offsets(oldestKeptMs, OffsetSpec.forTimestamp(oldestKeptMs));
        Map<TopicPartition, Long> sizes = bytes == Reduction.NO_LIMIT ? Map.of() : sizes(isLocal);
        return RecordCount.of(partitions(topics), each -> {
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
        Map<TopicPartition, Long> starts = starts(false);
        Map<TopicPartition, Long> localStarts = starts(true);
        return RecordCount.of(partitions(topics), each -> {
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

    private static List<TopicPartition> partitions(Collection<TopicDescription> topics) {
        return topics.stream().flatMap(each -> TopicPartitions.of(each).stream()).toList();
    }

    private Map<TopicPartition, Long> starts(boolean isLocal) throws CommandException {
        return isLocal
                ? answers.offsets(ListOffsetsRequest.EARLIEST_LOCAL_TIMESTAMP, OffsetSpec.earliestLocal())
                : answers.offsets(ListOffsetsRequest.EARLIEST_TIMESTAMP, OffsetSpec.earliest());
    }

    private Map<TopicPartition, Long> sizes(boolean isLocal) throws CommandException {
        TopicLogs logs = answers.logs();
        Map<TopicPartition, Long> sizes = new HashMap<>();
        TopicPartitions.byId(topics).forEach((id, partition) -> logs.ofLeader(id.topic(), partition)
                .ifPresent(log -> sizes.put(id, log.getLocalBytes() + (isLocal ? 0 : log.getRemoteBytes()))));
        return sizes;
    }
}
