package io.tidemark.replication.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.metadata.PartitionRegistration;
import io.tidemark.replication.partition.OneReplica.ProduceResults;
import io.tidemark.replication.request.ProduceRequest;
import java.util.Objects;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Which {@code min.insync.replicas} a leader commits by. A value above the number of replicas means all, as in Kafka. */
class MinInsyncReplicasTest {
    private static final int ALL = ProduceRequest.ALL;

    private final OneReplica it = new OneReplica(LogConfig.DEFAULT, 5);

    @Test
    void valueAboveTheReplicationFactorMeansAllReplicas() {
        it.lead(1, 1, 2, 3);
        ProduceResults produceResults = it.produce(ALL);
        it.followerFetches(2, 1, 1);
        assertThat(produceResults.isWaiting()).isTrue();
        it.followerFetches(3, 1, 1);
        assertThat(produceResults.error()).isEqualTo(Errors.NONE);
        assertThat(it.log.highWatermark()).isEqualTo(1);
    }

    @Test
    void oneMissingReplicaIsTooFew() {
        it.lead(1, 1, 2);
        assertThat(it.produce(ALL).error()).isEqualTo(Errors.NOT_ENOUGH_REPLICAS);
        assertThat(it.produce(1).error()).isEqualTo(Errors.NONE);
        it.followerFetches(2, 1, 1);
        assertThat(it.log.highWatermark()).as("KIP-966").isZero();
    }

    @Test
    void requirementShrinksWithTheNumberOfReplicas() {
        it.lead(1, 1, 2);
        BrokerIds left = BrokerIds.of(1, 2);
        it.run(() -> it.partition.assign(new PartitionRegistration(1, 1, 100, left, left, null)));
        ProduceResults produceResults = it.produce(ALL);
        it.followerFetches(2, 1, 1);
        assertThat(produceResults.error()).isEqualTo(Errors.NONE);
    }

    @Test
    void lowerValueCommitsNothingByTheIsrOfAnEarlierImage() {
        it.lead(1, 1);
        it.produce(1);
        it.run(() -> it.partition
                .assign(new PartitionRegistration(2, 2, 100, BrokerIds.of(1, 2, 3), BrokerIds.of(2), null),
                        1));
        assertThat(it.log.highWatermark()).isZero();
    }

    @Test
    void higherValueCountsForTheIsrOfTheSameImage() {
        OneReplica alone = new OneReplica(LogConfig.DEFAULT, 1);
        alone.lead(1, 1, 2);
        alone.produce(1);
        alone.run(() -> alone.partition
                .assign(new PartitionRegistration(1, 1, 100, BrokerIds.of(1, 2, 3), BrokerIds.of(1), null),
                        2));
        assertThat(alone.log.highWatermark()).isZero();
    }

    @Test
    void lowerValueCommitsWhatWaitedForIt() {
        it.lead(1, 1);
        it.produce(1);
        it.run(() -> it.partition.assign(Objects.requireNonNull(it.partition.registration()), 1));
        assertThat(it.log.highWatermark()).isEqualTo(1);
    }

    @Test
    void singleReplicaIsSufficient() {
        BrokerIds alone = BrokerIds.of(1);
        it.run(() -> it.partition.assign(new PartitionRegistration(1, 1, 100, alone, alone, null)));
        assertThat(it.produce(ALL).error()).isEqualTo(Errors.NONE);
        assertThat(it.log.highWatermark()).isEqualTo(1);
    }
}
