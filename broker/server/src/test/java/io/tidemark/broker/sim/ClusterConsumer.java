package io.tidemark.broker.sim;

import io.tidemark.broker.fetch.FetchKey;
import io.tidemark.broker.fetch.FetchSession;
import io.tidemark.replication.fetch.ShardFetchSession.FetchParams;
import io.tidemark.replication.partition.History;
import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.request.FetchedPartition;
import io.tidemark.replication.request.PartitionFetch;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedShard;
import java.nio.ByteBuffer;
import org.apache.kafka.common.protocol.Errors;

/** Reads a partition from any replica, leader or follower, from its start to its end, again and again. */
final class ClusterConsumer {
    private static final int WAIT_MS = 30;

    private final ClusterWorld world;
    private final SimulatedPartition partition;
    private final SimulatedShard shard;
    private final SeededRandomness random;
    private long position;

    ClusterConsumer(ClusterWorld world, SimulatedPartition partition) {
        this.world = world;
        this.partition = partition;
        random = world.random.fork("consumer " + partition);
        shard = world.scheduler.shard("consumer of " + partition);
        shard.execute(this::poll);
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
                new PartitionFetch(new FetchReader.Consumer(random.oneIn(2), random.oneIn(2)), from,
                        PartitionFetch.NO_EPOCH, PartitionFetch.NO_EPOCH, 200 + random.nextInt(2000)));
        session.fetch(new FetchParams(1, 10_000, WAIT_MS), answers -> {
            session.close();
            answers.forEach(each -> read(broker, from, each.partition()));
        });
    }

    private void read(ClusterBroker broker, long from, FetchedPartition response) {
        if (response.records() == null) {
            boolean isDone = response.error() == Errors.NONE && random.oneIn(20);
            if (isDone || response.error() == Errors.OFFSET_OUT_OF_RANGE)
                position = Math.max(0, response.logStartOffset());
            return;
        }
        ByteBuffer bytes = History.bytes(response.records());
        shard.execute(() -> {
            for (History.ObservedRecord observedRecord : History.parse(bytes)) {
                if (observedRecord.offset() < from)
                    continue;
                partition.history().readCommitted("consumer at broker " + broker.id, observedRecord);
                position = Math.max(position, observedRecord.offset() + 1);
            }
        });
    }
}
