package io.tidemark.replication.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.partition.OneReplica;
import io.tidemark.replication.partition.UnscrubbedPartitions;
import org.junit.jupiter.api.Test;

class ShardPartitionsTest {
    private final OneReplica it = new OneReplica();
    private final ShardPartitions partitions = UnscrubbedPartitions.of(it.context(), 300_000, null);

    @Test
    void sweepFindsLaggingFollowers() {
        begin();
        it.passMs(10_249);
        assertThat(it.proposed).isEmpty();
        it.passMs(1);
        assertThat(it.proposed.element().brokers()).containsExactly(1);
    }

    /** Sweeps are infrequent only while all replicas are in sync. */
    @Test
    void caughtUpFollowerRejoinsSoonAfterItIsUnfenced() {
        begin();
        it.passMs(5_000);
        it.alive.remove(3);
        it.lead(1, 1, 2);
        it.followerFetches(3, 1, 1);
        it.passMs(1_000);
        assertThat(it.proposed).isEmpty();
        it.alive.add(3);
        it.passMs(250);
        assertThat(it.proposed.element().brokers()).containsExactly(1, 2, 3);
    }

    @Test
    void pauseOfTheBrokerRestartsTheLagOfItsFollowers() {
        begin();
        it.process.pause();
        it.passMs(20_000);
        it.process.resume();
        it.passMs(9_999);
        assertThat(it.proposed).isEmpty();
    }

    @Test
    void stopEndsTheSweeps() {
        begin();
        it.run(partitions::stop);
        it.passMs(60_000);
        assertThat(it.proposed).isEmpty();
        assertThat(partitions.get(OneReplica.id())).isSameAs(it.partition);
        it.run(() -> partitions.remove(OneReplica.id()));
        assertThat(partitions.all()).isEmpty();
    }

    @Test
    void theFilesOfAnIdleSegmentAreClosedAndOpenedAgainOnUse() {
        begin();
        it.passMs(ShardPartitions.IDLE_SEGMENT_MS - 1_000);
        it.produce(1);
        it.passMs(2_000);
        assertThat(it.log.owner().openSegments()).isOne();
        it.passMs(ShardPartitions.IDLE_SEGMENT_MS);
        assertThat(it.log.owner().openSegments()).isZero();
        it.produce(1);
        assertThat(it.log.logEndOffset()).isEqualTo(3);
    }

    private void begin() {
        it.lead(1, 1, 2, 3);
        it.run(() -> {
            partitions.add(it.partition);
            partitions.begin();
        });
        it.produce(1);
    }
}
