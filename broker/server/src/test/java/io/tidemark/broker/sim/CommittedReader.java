package io.tidemark.broker.sim;

import io.tidemark.broker.fetch.FetchKey;
import io.tidemark.broker.fetch.FetchSession;
import io.tidemark.replication.fetch.ShardFetchSession.FetchParams;
import io.tidemark.replication.partition.History;
import io.tidemark.replication.producer.AbortedTransaction;
import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.request.FetchedPartition;
import io.tidemark.replication.request.PartitionFetch;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedShard;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.record.internal.Record;

/**
 * Reads the committed records of a partition once, from any replica, and filters aborted transactions as Kafka's
 * consumer does.
 */
final class CommittedReader {
    private static final int WAIT_MS = 30;

    private final ClusterWorld world;
    private final SimulatedPartition partition;
    private final SimulatedShard shard;
    private final SeededRandomness random;
    private final List<Integer> values = new ArrayList<>();
    private long position;

    CommittedReader(ClusterWorld world, SimulatedPartition partition) {
        this.world = world;
        this.partition = partition;
        random = world.random.fork("committed " + partition);
        shard = world.scheduler.shard("reader of " + partition);
        shard.execute(this::poll);
    }

    /** Checks that it has read exactly the records that are committed in the end. */
    void requireSame(Map<String, List<Integer>> found) {
        if (!values.equals(found.get(partition.toString())))
            throw new AssertionError("of " + partition + " were read " + values + ", and there is " + found);
    }

    private void poll() {
        ClusterBroker broker = world.broker(random.nextInt(world.seed.brokers()));
        world.clientHost.sendDatagram(broker.host, ClusterBroker.PORT, (Runnable) () -> serve(broker));
        shard.schedule(20 + random.nextInt(100), this::poll);
    }

    private void serve(ClusterBroker broker) {
        ClusterBroker.Incarnation incarnation = broker.incarnation();
        if (incarnation == null)
            return;
        long from = position;
        FetchSession session = incarnation.fetchSessionFactory.create(incarnation.first());
        session.put(new FetchKey(partition.id().topicId(), "", partition.id().partition()),
                new PartitionFetch(new FetchReader.Consumer(true, random.oneIn(2)), from,
                        PartitionFetch.NO_EPOCH, PartitionFetch.NO_EPOCH, 200 + random.nextInt(2000)));
        session.fetch(new FetchParams(1, 10_000, WAIT_MS), answers -> {
            session.close();
            answers.forEach(each -> read(from, each.partition()));
        });
    }

    private void read(long from, FetchedPartition response) {
        if (response.records() == null)
            return;
        ByteBuffer bytes = History.bytes(response.records());
        shard.execute(() -> {
            if (position == from)
                consume(bytes, response.aborted());
        });
    }

    private void consume(ByteBuffer bytes, List<AbortedTransaction> aborted) {
        Queue<AbortedTransaction> next = new ArrayDeque<>(
                aborted.stream().sorted(Comparator.comparingLong(AbortedTransaction::firstOffset)).toList());
        Set<Long> abortedProducers = new HashSet<>();
        for (MutableRecordBatch batch : MemoryRecords.readableRecords(bytes).batches()) {
            while (!next.isEmpty() && next.element().firstOffset() <= batch.lastOffset())
                abortedProducers.add(next.remove().producerId());
            if (batch.isControlBatch()) {
                if (ControlRecordType.parse(batch.iterator().next().key()) == ControlRecordType.ABORT)
                    abortedProducers.remove(batch.producerId());
            } else if (!batch.isTransactional() || !abortedProducers.contains(batch.producerId()))
                consume(batch);
            position = batch.nextOffset();
        }
    }

    private void consume(MutableRecordBatch batch) {
        for (Record each : batch) {
            if (each.offset() >= position)
                values.add(each.value().getInt(0));
        }
    }
}
