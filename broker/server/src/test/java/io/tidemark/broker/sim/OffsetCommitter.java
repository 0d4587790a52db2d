package io.tidemark.broker.sim;

import io.tidemark.common.metadata.image.TopicsImage;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedShard;
import java.util.List;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponsePartitions;
import org.apache.kafka.common.protocol.Errors;

/**
 * Commits increasing offsets for one group, one at a time, and sometimes fetches the committed offset. It must never
 * be less than what was acknowledged before the request, nor less than an earlier result. Only results of the current
 * leader are checked: a deposed one that has not applied the new metadata may return an old
 * offset.
 */
final class OffsetCommitter {
    private static final long ANSWER_WITHIN_MS = 600;
    private static final String READ = "orders";

    private final ClusterWorld world;
    private final OffsetCommitters all;
    private final String group;
    private final SimulatedPartition partition;
    private final SimulatedShard shard;
    private final SeededRandomness random;
    private long sent;
    private long atLeast;
    private long acknowledgedCommits;
    private long fetches;
    private int attempt;
    private boolean isStopped;
    private boolean isFetched;

    OffsetCommitter(ClusterWorld world, OffsetCommitters all, String group) {
        this.world = world;
        this.all = all;
        this.group = group;
        partition = world.partitions.get(TopicsImage.partitionOf(group, world.partitions.size()));
        random = world.random.fork(group);
        shard = world.scheduler.shard(group);
        shard.execute(this::next);
    }

    void stop() {
        isStopped = true;
    }

    long acknowledgedCommits() {
        return acknowledgedCommits;
    }

    long fetches() {
        return fetches;
    }

    private void next() {
        if (isStopped)
            return;
        if (random.oneIn(3))
            fetch();
        else
            commit();
        int thisAttempt = attempt;
        shard.schedule(ANSWER_WITHIN_MS, () -> {
            if (attempt == thisAttempt)
                next();
        });
    }

    /** A request to a process of the leader, or sometimes of another broker, if it arrives in time. */
    private interface Request {
        void send(ClusterBroker broker, ClusterBroker.Incarnation incarnation);
    }

    private void send(Request request) {
        int thisAttempt = ++attempt;
        int leader = random.oneIn(15) ? random.nextInt(world.seed.brokers())
                : partition.in(world.controller.image()).leader();
        if (leader < 0)
            return;
        ClusterBroker broker = world.broker(leader);
        world.clientHost.sendDatagram(broker.host, ClusterBroker.PORT, (Runnable) () -> {
            ClusterBroker.Incarnation incarnation = broker.incarnation();
            if (incarnation != null && attempt == thisAttempt)
                request.send(broker, incarnation);
        });
    }

    private void complete(ClusterBroker broker, int ofAttempt, Runnable task) {
        broker.host.sendDatagram(world.clientHost, ClusterBroker.PORT, (Runnable) () -> shard.execute(() -> {
            if (attempt != ofAttempt)
                return;
            attempt++;
            task.run();
            shard.schedule(random.nextInt(40), this::next);
        }));
    }

    // ---- committing

    private void commit() {
        long offset = ++sent;
        OffsetCommitRequestData request = new OffsetCommitRequestData().setGroupId(group)
                .setGenerationIdOrMemberEpoch(-1)
                .setTopics(List.of(new OffsetCommitRequestTopic().setName(READ)
                        .setPartitions(List.of(new OffsetCommitRequestPartition().setPartitionIndex(0)
                                .setCommittedOffset(offset).setCommittedMetadata("")))));
        send((broker, incarnation) -> {
            int ofAttempt = attempt;
            all.of(incarnation).<Errors>submit(group,
                    (machine, step, callback) -> machine.offsets().commits().commit(request,
                            response -> callback.accept(error(response)), step),
                    error -> error, error -> complete(broker, ofAttempt, () -> committed(offset, error)));
        });
    }

    private static Errors error(OffsetCommitResponseData response) {
        return Errors.forCode(response.topics().getFirst().partitions().getFirst().errorCode());
    }

    private void committed(long offset, Errors error) {
        if (error == Errors.UNKNOWN_SERVER_ERROR)
            throw new AssertionError(group + " at " + offset + ": " + error);
        if (error != Errors.NONE)
            return;
        acknowledgedCommits++;
        atLeast = Math.max(atLeast, offset);
    }

    // ---- fetching

    /** Fetches the committed offset until there is a response. */
    void fetchFinalOffset() {
        isFetched = false;
        retryFetch();
    }

    private void retryFetch() {
        if (isFetched)
            return;
        fetch();
        shard.schedule(ANSWER_WITHIN_MS, this::retryFetch);
    }

    private void fetch() {
        long floor = atLeast;
        OffsetFetchRequestGroup request = new OffsetFetchRequestGroup().setGroupId(group).setTopics(List.of(
                new OffsetFetchRequestTopics().setName(READ).setPartitionIndexes(List.of(0))));
        send((broker, incarnation) -> {
            int ofAttempt = attempt;
            all.of(incarnation).<OffsetFetchResponseGroup>submit(group,
                    (machine, step, callback) -> callback
                            .accept(machine.offsets().fetch(request, true, step)),
                    error -> new OffsetFetchResponseGroup().setErrorCode(error.code()), result -> {
                        if (result.errorCode() == Errors.NONE.code() && partition.isLedBy(incarnation))
                            check(result, floor, broker, ofAttempt);
                    });
        });
    }

    private void check(OffsetFetchResponseGroup result, long floor, ClusterBroker broker, int ofAttempt) {
        OffsetFetchResponsePartitions only = result.topics().getFirst().partitions().getFirst();
        long offset = Math.max(0, only.committedOffset());
        if (only.errorCode() != Errors.NONE.code() || offset < floor || offset > sent)
            throw new AssertionError(group + " has sent " + sent + ", at least " + floor
                    + " is committed, and " + broker.id + " says " + only);
        complete(broker, ofAttempt, () -> {
            fetches++;
            isFetched = true;
            atLeast = Math.max(atLeast, offset);
        });
    }

    void requireFetched() {
        if (!isFetched)
            throw new AssertionError(
                    "no coordinator returned the offset of " + group + " after all faults had ended");
    }
}
