package io.tidemark.broker.transaction.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.api.TestBroker;
import io.tidemark.broker.api.TestRequests;
import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.MarkerKept;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.PastDeletion;
import io.tidemark.common.metadata.record.TopicHistory;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.system.SystemClock;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.request.ProduceRequest;
import io.tidemark.sim.LevelCost;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/** Ever more transactions are open in a partition whose topic was undeleted, while the markers of some arrive. */
class InterruptedTransactionsCostTest {
    /** With fewer, the rare doubling of the producers' table would look like a pass over it. */
    private static final int TRANSACTIONS = 8_000;

    @LevelCost.Check
    void theCostOfAMarkerDoesNotGrowWithTheOpenTransactions() throws Exception {
        Path root = Files.createTempDirectory("interrupted");
        try (TestBroker broker = new TestBroker(root)) {
            Uuid id = broker.topic("t", 1);
            replay(broker, Events.record().setTopicHistory(TopicHistory.newBuilder()
                    .setTopicId(UuidValues.of(id))
                    .addDeletions(
                            PastDeletion.newBuilder().setName("t").setPartitions(1).setLeaderEpoch(9))));
            ShardReplicas on = broker.host.of(new TopicPartition("t", 0));
            Partition partition = ((ShardReplicas.PartitionLookup.Hosted) CompletableFuture
                    .supplyAsync(() -> on.find(new TopicIdPartition(id, 0, "t")), on.shard()).join())
                    .partition();
            InterruptedTransactions interrupted = new InterruptedTransactions(broker.images, broker.host,
                    SystemClock.INSTANCE);

            LevelCost.require(TRANSACTIONS, i -> CompletableFuture.runAsync(() -> {
                begin(partition, i);
                if (i % 2 == 0) // Half of the transactions stay open.
                    return;
                replay(broker,
                        Events.record().setMarkerKept(MarkerKept.newBuilder().setTopicId(UuidValues.of(id))
                                .setName("t").setProducerId(i)));
                assertThat(interrupted.end(on, new TopicPartition("t", 0))).isTrue();
                assertThat(partition.log().isInTransaction(i, (short) 0)).isFalse();
                assertThat(partition.log().isInTransaction(i - 1L, (short) 0)).isTrue();
            }, on.shard()).join());
        }
    }

    private static void replay(TestBroker broker, MetadataRecord.Builder record) {
        broker.images.set(broker.images.get().replay(record.build()));
    }

    private static void begin(Partition partition, long producerId) {
        partition.append(new ProduceRequest(TestRequests.transactional(producerId, 0, 0).buffer(),
                AppendOrigin.COORDINATOR, 1, 30_000, ProduceRequest.ANY_EPOCH, _ -> {}));
    }
}
