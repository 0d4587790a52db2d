package io.tidemark.broker.sim;

import io.tidemark.broker.fetch.FetchKey;
import io.tidemark.broker.fetch.FetchSession;
import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.replication.fetch.ShardFetchSession.FetchParams;
import io.tidemark.replication.partition.History;
import io.tidemark.replication.partition.History.ObservedRecord;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.request.FetchedPartition;
import io.tidemark.replication.request.FoundOffset;
import io.tidemark.replication.request.OffsetQuery;
import io.tidemark.replication.request.PartitionFetch;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedShard;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Reads a partition from its leaders, from the log start offset to the high watermark, again and again, and checks that no
 * offset is missing unless the partition is compacted.
 */
final class WholeLogReader {
    private static final int WAIT_MS = 30;
    private static final int MAX_POLL_MS = 40;
    private static final int MAX_PAUSE_MS = 400;

    /** One way through the log. */
    private static final class Pass {
        private final long sinceMs;
        private final List<ObservedRecord> records = new ArrayList<>();
        private long next;

        Pass(long startOffset, long sinceMs) {
            this.sinceMs = sinceMs;
            next = startOffset;
        }
    }

    private final ClusterWorld world;
    private final SimulatedPartition partition;
    private final SimulatedShard shard;
    private final SeededRandomness random;
    private @Nullable Pass current;
    private @Nullable Pass complete;
    private long remoteReads;

    WholeLogReader(ClusterWorld world, SimulatedPartition partition) {
        this.world = world;
        this.partition = partition;
        random = world.random.fork("reader of all " + partition);
        shard = world.scheduler.shard("reader of all " + partition);
        shard.execute(this::poll);
    }

    SimulatedPartition partition() {
        return partition;
    }

    /** Returns how many records came from the remote storage. */
    long remoteReads() {
        return remoteReads;
    }

    /** Returns whether it has read up to an offset on a way through the log that began after a time. */
    boolean hasReadAll(long afterMs, long endOffset) {
        Pass last = complete;
        return last != null && last.sinceMs > afterMs && last.next == endOffset;
    }

    /** Returns the records of the last complete way through the log. */
    List<ObservedRecord> records() {
        return complete == null ? List.of() : complete.records;
    }

    private void poll() {
        int to = partition.likelyLeader(world, random);
        if (to >= 0)
            world.clientHost.sendDatagram(world.broker(to).host, ClusterBroker.PORT,
                    (Runnable) () -> serve(world.broker(to)));
        shard.schedule(1 + random.nextInt(current == null ? MAX_PAUSE_MS : MAX_POLL_MS), this::poll);
    }

    private void serve(ClusterBroker broker) {
        ClusterBroker.Incarnation incarnation = broker.incarnation();
        if (incarnation == null)
            return;
        Pass pass = current;
        if (pass == null)
            begin(incarnation);
        else
            fetch(incarnation, pass);
    }

    private void begin(ClusterBroker.Incarnation incarnation) {
        ShardReplicas on = incarnation.replicas.of(partition.id().topicPartition());
        on.shard().execute(() -> {
            if (current == null
                    && on.find(partition.id()) instanceof ShardReplicas.PartitionLookup.Hosted(var here)) {
                FoundOffset start = earliest(here);
                if (start.error() == Errors.NONE)
                    current = new Pass(start.offset(), world.nowMs());
            }
        });
    }

    /** Asks a replica for the log start offset, as a client does. */
    static FoundOffset earliest(Partition here) {
        return here.findOffset(
                new OffsetQuery(OffsetQuery.EARLIEST, PartitionFetch.NO_EPOCH, false, false));
    }

    private void fetch(ClusterBroker.Incarnation incarnation, Pass pass) {
        long from = pass.next;
        FetchSession session = incarnation.fetchSessionFactory.create(incarnation.first());
        session.put(new FetchKey(partition.id().topicId(), "", partition.id().partition()),
                new PartitionFetch(new FetchReader.Consumer(false, true), from, PartitionFetch.NO_EPOCH,
                        PartitionFetch.NO_EPOCH, 200 + random.nextInt(20_000)));
        session.fetch(new FetchParams(1, 20_000, WAIT_MS), answers -> {
            session.close();
            answers.forEach(each -> read(incarnation, pass, from, each.partition()));
        });
    }

    @SuppressWarnings("ReferenceEquality")
    private void read(ClusterBroker.Incarnation incarnation, Pass pass, long from,
            FetchedPartition response) {
        List<ObservedRecord> found = response.records() == null ? List.of()
                : History.parse(History.bytes(response.records()));
        if (pass != current || pass.next != from)
            return;
        if (response.error() == Errors.OFFSET_OUT_OF_RANGE) {
            requireOutOfRange(incarnation, from);
            current = null;
        } else if (response.error() == Errors.NONE) {
            found.stream().filter(each -> each.offset() >= from)
                    .forEach(each -> add(pass, each, incarnation, response));
            if (response.records() == null && from >= response.highWatermark()
                    && partition.isLedBy(incarnation)) {
                complete = pass;
                current = null;
            }
        }
    }

    private void add(Pass pass, ObservedRecord found, ClusterBroker.Incarnation incarnation,
            FetchedPartition response) {
        if (found.offset() != pass.next && !world.isCompacted(partition))
            throw new AssertionError("a reader of " + partition + " asked " + incarnation + " for offset "
                    + pass.next + " and got " + found + " of a log from " + response.logStartOffset());
        partition.history().readCommitted("reader at " + incarnation, found);
        pass.records.add(found);
        pass.next = found.offset() + 1;
        Partition here = incarnation.readable(partition.id());
        if (here != null && found.offset() < here.log().logStartOffset())
            remoteReads++;
    }

    /** Checks that the leader refuses only what it does not have. */
    private void requireOutOfRange(ClusterBroker.Incarnation incarnation, long offset) {
        Partition here = incarnation.readable(partition.id());
        if (here == null || !partition.isLedBy(incarnation))
            return;
        FoundOffset start = incarnation.onShardOf(partition.id(), () -> earliest(here));
        if (start.error() == Errors.NONE && start.offset() <= offset
                && offset <= here.log().highWatermark())
            throw new AssertionError(incarnation + " has " + partition + " from " + start.offset() + " to "
                    + here.log().highWatermark() + ", and refuses a reader at " + offset);
    }
}
