package io.tidemark.common.admin.plan;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.TopicPartitions;
import io.tidemark.common.port.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/** Measures how far moves are, from the sizes of the replicas on their brokers. */
public final class CopyMonitor {
    /** The interval between two measurements, since each broker lists all its replicas for one. */
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** The most partitions without a leader that a status names. */
    private static final int MAX_LEADERLESS = 5;

    private final ClusterClient client;
    private final Clock clock;
    private final TransferRate rate = new TransferRate();
    private final Map<TopicPartition, Long> bytesToCopy = new HashMap<>();
    private long measuredNanos;
    private CopyStatus latest;

    public CopyMonitor(ClusterClient client, Clock clock) {
        this.client = client;
        this.clock = clock;
        this.measuredNanos = clock.monotonicNanos() - INTERVAL_NANOS;
        this.latest = new CopyStatus(0, 0, 0, 0, Optional.empty(), Set.of(), List.of());
    }

    /**
     * Returns the latest status, and measures again if it is older than two seconds.
     *
     * @param unfinished the moves that have not ended
     * @param partitions their partitions, as far as they are known
     */
    public CopyStatus status(Collection<PlannedMove> unfinished,
            Map<TopicPartition, TopicPartitionInfo> partitions) throws CommandException {
        long now = clock.monotonicNanos();
        if (now - measuredNanos < INTERVAL_NANOS)
            return latest;
        unfinished.forEach(each -> bytesToCopy.put(each.partition(), each.bytesToCopy()));
        Set<Integer> receivers = new TreeSet<>();
        unfinished.forEach(each -> receivers.addAll(each.adding()));
        List<Integer> running = ObservedLayout.running(client);
        Set<Integer> absent = new TreeSet<>(receivers);
        absent.removeAll(running);
        receivers.retainAll(running);
        Map<Integer, BrokerStorage> storage = BrokerStorage.read(client, receivers);
        long toGo = unfinished.stream().mapToLong(each -> toGo(each, storage)).sum();
        long copied = Math.max(0, bytesToCopy.values().stream().mapToLong(Long::longValue).sum() - toGo);
        measuredNanos = clock.monotonicNanos();
        rate.add(measuredNanos, copied);
        latest = new CopyStatus(unfinished.size(), copied, toGo, rate.perSecond(), rate.timeFor(toGo), absent,
                leaderless(unfinished, partitions));
        return latest;
    }

    /** Leaves cancelled moves out of the total, in which they would count as copied. */
    public void forget(Collection<PlannedMove> cancelled) {
        cancelled.forEach(each -> bytesToCopy.remove(each.partition()));
    }

    private static long toGo(PlannedMove move, Map<Integer, BrokerStorage> storage) {
        long toGo = 0;
        for (int broker : move.adding()) {
            BrokerStorage target = storage.get(broker);
            toGo += Math.max(0, move.bytes() - (target == null ? 0 : target.size(move.partition())));
        }
        return toGo;
    }

    private static List<String> leaderless(Collection<PlannedMove> moves,
            Map<TopicPartition, TopicPartitionInfo> partitions) {
        return moves.stream().map(PlannedMove::partition)
                .filter(each -> partitions.containsKey(each)
                        && !TopicPartitions.hasLeader(partitions.get(each)))
                .limit(MAX_LEADERLESS).map(TopicPartition::toString).toList();
    }

    /** The rate of a growing number of bytes over the last half minute. */
    static final class TransferRate {
        private static final long WINDOW_NANOS = TimeUnit.SECONDS.toNanos(30);

        private record Sample(long nanos, long bytes) {}

        private final Deque<Sample> samples = new ArrayDeque<>();

        /** Adds a measurement. Numbers that fall, since a replica was deleted, count as no progress. */
        void add(long nanos, long bytes) {
            samples.addLast(new Sample(nanos, bytes));
            while (samples.size() > 2 && nanos - samples.getFirst().nanos() > WINDOW_NANOS)
                samples.removeFirst();
        }

        /** Bytes per second; 0 before the second measurement. */
        long perSecond() {
            if (samples.size() < 2)
                return 0;
            long nanos = samples.getLast().nanos() - samples.getFirst().nanos();
            long bytes = samples.getLast().bytes() - samples.getFirst().bytes();
            return nanos <= 0 || bytes <= 0 ? 0 : Math.round(bytes * 1e9 / nanos);
        }

        /** How long a number of bytes takes at this rate; empty if nothing moves. */
        Optional<Duration> timeFor(long bytes) {
            long rate = perSecond();
            return rate == 0 ? Optional.empty() : Optional.of(Duration.ofSeconds((bytes + rate - 1) / rate));
        }
    }
}
