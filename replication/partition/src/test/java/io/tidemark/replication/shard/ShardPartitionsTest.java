package io.tidemark.replication.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.replication.log.Batches;
import io.tidemark.replication.log.segment.LogEnvironment;
import io.tidemark.replication.partition.OneReplica;
import io.tidemark.replication.partition.UnscrubbedPartitions;
import io.tidemark.replication.producer.ProducerBudget;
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

    @Test
    void expiredProducersMakeRoomSoonWhileTheirBudgetIsFull() {
        MemoryBudget memory = new MemoryBudget(1_000);
        LogEnvironment owner = it.log.owner();
        it.log.transferTo(
                new LogEnvironment(owner.disk(), owner.clock(), owner.randomness(), owner.faultHandler(),
                        10, new ProducerBudget(memory)));
        it.log.reconfigure(it.log.config().withProducerIdExpirationMs(1));
        begin();
        it.produce(1, Batches.idempotent(7, (short) 0, 0, owner.clock().wallMs(), new byte[1]));
        it.passMs(2 * ShardPartitions.FULL_BUDGET_CHECK_MS);
        assertThat(it.log.hasProducer(7)).isTrue();

        memory.add(memory.limitBytes());
        it.passMs(ShardPartitions.FULL_BUDGET_CHECK_MS);
        assertThat(it.log.hasProducer(7)).isFalse();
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
