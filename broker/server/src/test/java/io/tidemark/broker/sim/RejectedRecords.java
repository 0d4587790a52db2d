package io.tidemark.broker.sim;

import io.tidemark.broker.api.TopicCreator;
import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.broker.share.DeadLetters;
import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.deadletter.DeadLetterWriter;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.port.Shard;
import io.tidemark.common.task.Outcome;
import io.tidemark.replication.partition.History;
import io.tidemark.replication.partition.Partition;
import io.tidemark.sim.SeededRandomness;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executor;
import org.apache.kafka.common.TopicIdPartition;

/**
 * A workload whose records are all given up by a share group as soon as they are committed. The test plays the group:
 * it remembers which records are archived, and each new leader of a partition gives up the others again. Each record
 * must have a letter with its value in the end, and those that were given up after all faults exactly one.
 */
final class RejectedRecords implements Workload {
    private static final String SOURCE = "s";
    private static final String LETTERS = "dlq.s";
    private static final String GROUP = "g";
    private static final int MAX_PAUSE_MS = 200;
    private static final int MAX_RECORDS = 20;

    private final List<ClusterProducer> producers = new ArrayList<>();
    private final Map<TopicIdPartition, Set<Long>> archived = new HashMap<>();
    private final Map<TopicIdPartition, Set<Long>> begun = new HashMap<>();
    private final Set<Integer> sources = new HashSet<>();
    private final Set<Integer> sourcesWithoutFaults = new HashSet<>();
    private final Map<Integer, Integer> letters = new HashMap<>();

    /** The records that were given up after all faults, and by one leader only: a reassignment may still end. */
    private final Map<TopicIdPartition, Set<Long>> afterFaults = new HashMap<>();
    private boolean isStopped;

    @Override
    public List<String> topics() {
        return List.of(SOURCE, LETTERS);
    }

    @Override
    public boolean losesRecords() {
        return false;
    }

    @Override
    public void onProcessCreated(ClusterBroker.Incarnation incarnation, Executor io) {
        ProducerConnection.accept(incarnation);
        TransactionServer server = new TransactionServer(incarnation, io, () -> 1, new WrittenMarkers());
        ClusterWorld world = incarnation.broker().world;
        DeadLetterWriter writer = new DeadLetterWriter(incarnation.first(), incarnation.images,
                incarnation.replicas,
                new TopicCreator((_, _, _, _, _, callback) -> callback
                        .accept(new Outcome.NotDone<>("nothing is missing"))),
                server.peers(), world.scheduler.clock(), io);
        Map<TopicIdPartition, Integer> epochs = new HashMap<>();
        for (ShardReplicas each : incarnation.replicas.shards())
            each.addLeadershipListener(SOURCE, partition -> each.shard().execute(() -> {
                int epoch = Objects.requireNonNull(partition.registration()).leaderEpoch();
                Integer known = partition.isLeader() ? epochs.put(partition.id(), epoch) : null;
                if (partition.isLeader() && !Objects.equals(known, epoch))
                    new Leader(writer, each.shard(), partition, epoch, world.random).giveUpMore();
            }));
    }

    @Override
    public void begin(ClusterWorld world) {
        world.controller.commit(List.of(Events.featureLevel("share.version", 2),
                Events.config(ConfigResourceType.TOPIC, LETTERS,
                        Map.of("errors.deadletterqueue.group.enable", "true")),
                Events.config(ConfigResourceType.GROUP, GROUP,
                        Map.of("errors.deadletterqueue.topic.name", LETTERS,
                                "errors.deadletterqueue.copy.record.enable", "true"))));
        for (SimulatedPartition each : world.partitions) {
            if (each.id().topic().equals(SOURCE))
                producers.add(new ClusterProducer(world, producers.size(), each));
        }
    }

    @Override
    public void stop() {
        isStopped = true;
        producers.forEach(ClusterProducer::stop);
    }

    @Override
    public boolean isIdle(ClusterWorld world) {
        return producers.stream().allMatch(ClusterProducer::isIdle) && world.partitions.stream()
                .filter(each -> each.id().topic().equals(SOURCE))
                .allMatch(each -> of(archived, each.id()).size() == each.lastCommitted() + 1);
    }

    private static Set<Long> of(Map<TopicIdPartition, Set<Long>> offsets, TopicIdPartition partition) {
        return offsets.computeIfAbsent(partition, _ -> new HashSet<>());
    }

    /** The leader of a source partition in one epoch. Owned by the partition's shard. */
    private final class Leader {
        private final DeadLetterWriter writer;
        private final Shard shard;
        private final Partition partition;
        private final int epoch;
        private final SeededRandomness random;
        private long next;

        Leader(DeadLetterWriter writer, Shard shard, Partition partition, int epoch,
                SeededRandomness random) {
            this.writer = writer;
            this.shard = shard;
            this.partition = partition;
            this.epoch = epoch;
            this.random = random;
        }

        void giveUpMore() {
            if (!partition.isLeader()
                    || Objects.requireNonNull(partition.registration()).leaderEpoch() != epoch)
                return;
            Set<Long> done = of(archived, partition.id());
            long committed = partition.log().highWatermark();
            while (next < committed && done.contains(next))
                next++;
            long first = next;
            long end = Math.min(committed, first + 1 + random.nextInt(MAX_RECORDS));
            while (next < end && !done.contains(next))
                next++;
            if (first < next)
                giveUp(first, next - 1);
            shard.schedule(1 + random.nextInt(MAX_PAUSE_MS), this::giveUpMore);
        }

        private void giveUp(long first, long last) {
            for (long offset = first; offset <= last; offset++) {
                if (of(begun, partition.id()).add(offset) && isStopped)
                    of(afterFaults, partition.id()).add(offset);
                else
                    of(afterFaults, partition.id()).remove(offset);
            }
            TopicIdPartition id = partition.id();
            writer.write(new DeadLetters.GivenUp(new SharePartitionId(GROUP, id.topicId(), id.partition()),
                    epoch, first, last, 1, true, ""), () -> {
                        for (long offset = first; offset <= last; offset++)
                            of(archived, id).add(offset);
                    });
        }
    }

    // ---- the final state

    @Override
    public void compare(SimulatedPartition partition, List<History.ObservedRecord> log) {
        for (History.ObservedRecord each : log) {
            if (partition.id().topic().equals(LETTERS))
                letters.merge(each.value(), 1, Integer::sum);
            else if (of(afterFaults, partition.id()).contains(each.offset()))
                sourcesWithoutFaults.add(each.value());
            else
                sources.add(each.value());
        }
    }

    @Override
    public void checkFinalState(ClusterWorld world) {
        for (int source : sources) {
            if (!letters.containsKey(source))
                throw new AssertionError("no letter for " + source);
        }
        for (int source : sourcesWithoutFaults) {
            if (letters.getOrDefault(source, 0) != 1)
                throw new AssertionError(letters.get(source) + " letters for " + source);
        }
    }

    /** Returns the number of records that were given up after all faults. */
    int withoutFaults() {
        return sourcesWithoutFaults.size();
    }

    /** Returns the number of records with letters. */
    int count() {
        return letters.size();
    }
}
