package io.tidemark.common.admin.cluster;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.Position.AtOffset;
import io.tidemark.common.admin.cluster.Position.AtTime;
import io.tidemark.common.admin.cluster.Position.BeforeEnd;
import io.tidemark.common.admin.cluster.Position.End;
import io.tidemark.common.system.SystemClock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToLongBiFunction;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Looks up offsets by position or time with ListOffsets requests. Owned by one thread, which it blocks. */
public final class LogOffsets {
    /** How long a lookup that goes on without unavailable partitions waits for a leader's response. */
    private static final int AVAILABLE_TIMEOUT_MS = 10_000;
    /** How far the clock of the operator's machine may be behind. */
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(1);
    /** Long enough for an election. */
    private static final Duration LEADER_TIMEOUT = Duration.ofSeconds(3);
    private static final long RETRY_BACKOFF_MS = 250;
    private static final String FOR_ALL = "'latest' stands for the end of each partition";

    private final ClusterClient clusterClient;
    private final IsolationLevel isolation;
    /** The partitions that were seen with a leader, and are not looked up again. */
    private final Set<TopicPartition> led = new HashSet<>();

    /** Counts the records of open transactions, too. */
    public LogOffsets(ClusterClient clusterClient) {
        this(clusterClient, IsolationLevel.READ_UNCOMMITTED);
    }

    /**
     * Creates the lookup; the end of a log is the first offset that a consumer with this isolation level cannot read
     * yet.
     */
    public LogOffsets(ClusterClient clusterClient, IsolationLevel isolation) {
        this.clusterClient = clusterClient;
        this.isolation = isolation;
    }

    public Map<TopicPartition, Long> earliest(Collection<TopicPartition> partitions) throws CommandException {
        return list(partitions, OffsetSpec.earliest());
    }

    public Map<TopicPartition, Long> latest(Collection<TopicPartition> partitions) throws CommandException {
        return list(partitions, OffsetSpec.latest());
    }

    /** The offset of a position in each partition, limited to the range of the log. */
    public Map<TopicPartition, Long> at(Position position, Collection<TopicPartition> partitions)
            throws CommandException {
        return switch (position) {
            case End.EARLIEST -> earliest(partitions);
            case End.LATEST -> latest(partitions);
            case AtOffset(long offset) -> within(partitions, (_, _) -> offset);
            case BeforeEnd(long offsets) -> within(partitions, (_, end) -> end - offsets);
            case AtTime(long timestampMs) -> since(partitions, timestampMs);
        };
    }

    /**
     * Like {@link #at}, for a command that deletes or skips records: fails if the position is beyond an end. To take the end
     * instead would turn a timestamp, or an offset of another partition, into "all records".
     */
    public Map<TopicPartition, Long> notBeyondEnd(Position position, Collection<TopicPartition> partitions)
            throws CommandException {
        if (position instanceof AtOffset(long offset))
            return notBeyondEnd(partitions.stream().collect(Collectors.toMap(each -> each, _ -> offset)));
        if (position instanceof AtTime(long timestampMs))
            requirePast(timestampMs, SystemClock.INSTANCE.wallMs());
        return at(position, partitions);
    }

    /** Like {@link #nearest}, but fails if an offset is beyond the end of its log. */
    public Map<TopicPartition, Long> notBeyondEnd(Map<TopicPartition, Long> offsets) throws CommandException {
        Map<TopicPartition, Long> starts = earliest(offsets.keySet());
        Map<TopicPartition, Long> ends = latest(offsets.keySet());
        requireInLogs(offsets, starts, ends);
        return clamp(starts, ends, (partition, _) -> Objects.requireNonNull(offsets.get(partition)));
    }

    /**
     * Fails if an offset is beyond the end of its log. An empty log has nothing to lose, and passes as long as another
     * one has its offset.
     */
    static void requireInLogs(Map<TopicPartition, Long> offsets, Map<TopicPartition, Long> starts,
            Map<TopicPartition, Long> ends) throws CommandException {
        List<TopicPartition> beyond = offsets.keySet().stream()
                .filter(each -> of(offsets, each) > of(ends, each))
                .sorted(TopicPartitions.BY_NAME)
                .toList();
        boolean isBeyondAll = beyond.size() == offsets.size();
        for (TopicPartition each : beyond) {
            if (isBeyondAll || of(starts, each) < of(ends, each))
                throw new CommandException("Offset %d is beyond the end of %s, which is %d; %s".formatted(
                        of(offsets, each), each, of(ends, each), remedy(of(offsets, each), isBeyondAll)));
        }
    }

    /** Fails if a time is in the future. */
    static void requirePast(long timestampMs, long nowMs) throws CommandException {
        if (timestampMs - nowMs > CLOCK_SKEW.toMillis())
            throw new CommandException("%s is in the future, it is now %s; %s".formatted(
                    Instant.ofEpochMilli(timestampMs), Instant.ofEpochSecond(nowMs / 1_000), FOR_ALL));
    }

    private static String remedy(long offset, boolean isBeyondAll) {
        String digits = Long.toString(offset);
        if (!isBeyondAll)
            return "each partition has its own offsets: select those that you mean";
        if (digits.matches("[12](\\d{9}|\\d{12})"))
            return "for the time %s write @%s".formatted(
                    digits.length() == 10 ? Instant.ofEpochSecond(offset) : Instant.ofEpochMilli(offset),
                    digits);
        if (digits.matches("20\\d\\d(0[1-9]|1[0-2])[0-3]\\d"))
            return "for a date write " + digits.replaceFirst("(....)(..)(..)", "$1-$2-$3");
        return FOR_ALL;
    }

    private static long of(Map<TopicPartition, Long> offsets, TopicPartition partition) {
        return Objects.requireNonNull(offsets.get(partition));
    }

    /** Looks up the offsets of those partitions whose leaders respond, for a command that shows what it can. */
    public AvailableOffsets available(Collection<TopicPartition> partitions, OffsetSpec spec)
            throws CommandException {
        Map<TopicPartition, String> missing = leaderless(partitions);
        List<TopicPartition> asked = partitions.stream().filter(each -> !missing.containsKey(each)).toList();
        ListOffsetsResult result = request(asked, spec, AVAILABLE_TIMEOUT_MS);
        Map<TopicPartition, Long> offsets = new HashMap<>();
        for (TopicPartition each : asked) {
            // A failure becomes a value first: ClusterClient would ask a node for the cause of each timeout.
            KafkaFuture<ListOffsetsResultInfo> found = result.partitionResult(each);
            Throwable failure = found.toCompletionStage().handle((_, cause) -> cause).toCompletableFuture()
                    .join();
            if (failure == null)
                offsets.put(each, clusterClient.await(found).offset());
            else
                missing.put(each, failure instanceof TimeoutException ? "no response from the leader"
                        : Errors.forException(failure).name());
        }
        return new AvailableOffsets(offsets, missing);
    }

    /** Replaces offsets outside of a log by the nearest one in it. */
    public Map<TopicPartition, Long> nearest(Map<TopicPartition, Long> offsets) throws CommandException {
        return within(offsets.keySet(), (partition, _) -> Objects.requireNonNull(offsets.get(partition)));
    }

    /** Applies a function to the partitions and their ends, and limits the results to the range of each log. */
    private Map<TopicPartition, Long> within(Collection<TopicPartition> partitions,
            ToLongBiFunction<TopicPartition, Long> offsetOf) throws CommandException {
        return clamp(earliest(partitions), latest(partitions), offsetOf);
    }

    private static Map<TopicPartition, Long> clamp(Map<TopicPartition, Long> first,
            Map<TopicPartition, Long> ends, ToLongBiFunction<TopicPartition, Long> offsetOf) {
        Map<TopicPartition, Long> nearest = new HashMap<>(ends);
        nearest.replaceAll((partition, end) -> Math.clamp(offsetOf.applyAsLong(partition, end),
                Math.min(end, Objects.requireNonNull(first.get(partition))), end));
        return nearest;
    }

    private Map<TopicPartition, Long> since(Collection<TopicPartition> partitions, long timestampMs)
            throws CommandException {
        // The ends come first, since a later one would be behind records that arrive after the lookup.
        Map<TopicPartition, Long> ends = latest(partitions);
        Map<TopicPartition, Long> found = list(partitions, OffsetSpec.forTimestamp(timestampMs));
        found.replaceAll(
                (partition, offset) -> offset < 0 ? Objects.requireNonNull(ends.get(partition)) : offset);
        return found;
    }

    private Map<TopicPartition, Long> list(Collection<TopicPartition> partitions, OffsetSpec spec)
            throws CommandException {
        requireLeaders(partitions);
        Map<TopicPartition, Long> offsets = new HashMap<>();
        clusterClient.await(request(partitions, spec, null).all())
                .forEach((partition, info) -> offsets.put(partition, info.offset()));
        return offsets;
    }

    private ListOffsetsResult request(Collection<TopicPartition> partitions, OffsetSpec spec,
            @Nullable Integer timeoutMs) {
        Map<TopicPartition, OffsetSpec> specs = new HashMap<>();
        partitions.forEach(partition -> specs.put(partition, spec));
        return clusterClient.admin().listOffsets(specs,
                new ListOffsetsOptions(isolation).timeoutMs(timeoutMs));
    }

    /**
     * The admin client would ask for the metadata of a partition without a leader, without a pause, until its timeout.
     * So this waits until all partitions have a leader, and fails with the names of those that get none.
     */
    private void requireLeaders(Collection<TopicPartition> partitions) throws CommandException {
        long startNanos = SystemClock.INSTANCE.monotonicNanos();
        Map<TopicPartition, String> missing = leaderless(partitions);
        while (!missing.isEmpty()) {
            CommandException failure = new CommandException(AvailableOffsets.describe(missing));
            if (SystemClock.INSTANCE.monotonicNanos() - startNanos > LEADER_TIMEOUT.toNanos()) {
                requireTopics(missing.keySet());
                throw failure;
            }
            RepeatableRequest.pause(RETRY_BACKOFF_MS, failure);
            missing = leaderless(partitions);
        }
    }

    /** A missing topic has better advice than its partitions. */
    private void requireTopics(Set<TopicPartition> partitions) throws CommandException {
        Set<String> topics = partitions.stream().map(TopicPartition::topic)
                .collect(Collectors.toCollection(TreeSet::new));
        topics.removeAll(clusterClient.existingTopics(topics, null).keySet());
        if (!topics.isEmpty())
            throw clusterClient.missingTopic(topics.iterator().next());
    }

    /** Returns the partitions that have no leader now, each with the reason. */
    private Map<TopicPartition, String> leaderless(Collection<TopicPartition> partitions)
            throws CommandException {
        Set<String> topics = partitions.stream().filter(each -> !led.contains(each))
                .map(TopicPartition::topic).collect(Collectors.toSet());
        Map<TopicPartition, TopicPartitionInfo> existing = topics.isEmpty() ? Map.of()
                : TopicPartitions.byId(clusterClient.existingTopics(topics, null).values());
        existing.keySet().stream().filter(each -> TopicPartitions.hasLeader(existing.get(each)))
                .forEach(led::add);
        Map<TopicPartition, String> missing = new HashMap<>();
        partitions.stream().filter(each -> !led.contains(each))
                .forEach(each -> missing.put(each,
                        existing.containsKey(each) ? "no leader" : "no such partition"));
        return missing;
    }
}
