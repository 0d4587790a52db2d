package io.tidemark.replication.partition;

import io.tidemark.replication.record.LogRegion;
import io.tidemark.replication.request.FetchPosition;
import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.request.FetchedPartition;
import io.tidemark.replication.request.LeaderResponse;
import io.tidemark.replication.request.PartitionFetch;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Fetches for the follower of a broker, one request at a time, with a retry after a timeout. */
final class SimulatedFetcher implements FetchSchedule {
    private static final long TIMEOUT_MS = 250;
    private static final long WAIT_MS = 80;
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private final SimulatedBroker.Incarnation follower;
    private @Nullable FetchPosition pending;
    /** Numbers the requests. Only the response to the last one causes another, or repeated messages would multiply. */
    private int sent;
    private long sentMs;

    SimulatedFetcher(SimulatedBroker.Incarnation follower) {
        this.follower = follower;
    }

    @Override
    public void readyToFetch(Partition partition) {
        poll();
    }

    void poll() {
        long nowMs = simulation().nowMs();
        FetchPosition next = follower.partition.fetching().nextFetch();
        if (next == null || follower.ownBrokerEpoch() < 0 || follower.partition.fetching().throttledMs() > 0)
            return;
        if (next.equals(pending) && nowMs - sentMs < TIMEOUT_MS)
            return;
        pending = next;
        sentMs = nowMs;
        send(next, ++sent);
    }

    private ReplicationSimulation simulation() {
        return follower.broker().simulation;
    }

    private void send(FetchPosition position, int number) {
        SimulatedBroker leader = simulation().broker(position.leader());
        FetchReader reader = new FetchReader.Follower(follower.broker().id, follower.ownBrokerEpoch(),
                position.logStartOffset(), FetchReader.Follower.ALL_VERIFIED);
        int maxBytes = 300 + simulation().random.nextInt(3000);
        PartitionFetch fetch = new PartitionFetch(reader, position.fetchOffset(), position.leaderEpoch(),
                position.lastFetchedEpoch(), maxBytes);
        simulation().send(follower.broker().id, leader.id, () -> serve(leader, fetch, position, number));
    }

    private void serve(SimulatedBroker broker, PartitionFetch fetch, FetchPosition position, int number) {
        SimulatedBroker.Incarnation leader = broker.incarnation();
        if (leader == null)
            return;
        leader.sessions.fetch(follower.broker().id, position, fetch, WAIT_MS,
                answer -> respond(broker, responseTo(position, number, answer)));
    }

    /** A response to an earlier incarnation of the follower is dropped. */
    private void respond(SimulatedBroker leader, Runnable response) {
        simulation().send(leader.id, follower.broker().id, () -> {
            if (!follower.isOver())
                response.run();
        });
    }

    private Runnable responseTo(FetchPosition position, int number, @Nullable FetchedPartition answer) {
        if (answer == null)
            return () -> clearPending(number);
        LogRegion region = answer.records();
        ByteBuffer records = region == null ? NOTHING : History.bytes(region);
        return () -> answered(position, number, new LeaderResponse(answer.error(), answer.highWatermark(),
                answer.logStartOffset(), answer.diverging(), records.duplicate()));
    }

    private void clearPending(int number) {
        if (number == sent)
            pending = null;
    }

    private void answered(FetchPosition position, int number, LeaderResponse response) {
        boolean isUrgent = follower.partition.fetching().fetched(position, response);
        clearPending(number);
        if (isUrgent && response.error() == org.apache.kafka.common.protocol.Errors.NONE)
            poll();
    }
}
