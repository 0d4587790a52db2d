package io.tidemark.replication.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.request.ProduceRequest;
import io.tidemark.replication.throttle.Throttled;
import org.junit.jupiter.api.Test;

/** Tests for which followers a leader slows its writers down. {@code CatchUpPaceTest} covers the rates. */
class CatchUpTest {
    private static final int BATCH_BYTES = 50_000;
    private static final int BATCHES_PER_SECOND = 10;

    private final OneReplica it = new OneReplica(LogConfig.DEFAULT, 2, 1_000);
    private int acks = ProduceRequest.ALL;
    private long copied;
    /** How long each write has waited in its connection, which shows that the writers take all the capacity. */
    private long heldMs = 1;

    /** Offers a batch for each one that broker 3 copies, and returns how many were appended. */
    private long writeAndCopy(int seconds) {
        long before = it.log.logEndOffset();
        for (int i = 0; i < seconds * BATCHES_PER_SECOND; i++) {
            TestWrite write = new TestWrite(it.partition, acks, BATCH_BYTES);
            write.heldMs = heldMs;
            write.admit(it);
            it.followerFetches(2, it.log.logEndOffset(), 1);
            copyOneBatch();
        }
        return it.log.logEndOffset() - before;
    }

    private void copyOneBatch() {
        it.followerFetches(3, copied++, 1);
        it.run(() -> it.partition.sentToFollower(3, 0, BATCH_BYTES, BATCH_BYTES, BATCH_BYTES));
        it.passMs(1_000 / BATCHES_PER_SECOND);
    }

    /** Lets broker 3 start far behind, and copy without gaining for one period. */
    private void fallBehind() {
        for (int i = 0; i < 200; i++)
            it.produce(1);
        writeAndCopy(6);
    }

    @Test
    void writersWaitForAReturningFollowerUntilItHasJoined() {
        it.lead(1, 1, 2);
        fallBehind();
        assertThat(writeAndCopy(4)).isBetween(18L, 22L);
        assertThat(it.call(it.partition::backpressure).isPaced()).isTrue();

        it.lead(1, 1, 2, 3);
        it.passMs(100);
        assertThat(it.call(it.partition::backpressure).heldWrites()).isZero();
        assertThat(it.call(it.partition::backpressure).isPaced()).isFalse();
    }

    @Test
    void writersWithAcksOneDoNotWaitForAReturningFollower() {
        acks = 1;
        it.lead(1, 1, 2);
        fallBehind();
        assertThat(writeAndCopy(4)).isEqualTo(40);
    }

    @Test
    void writersDoNotWaitForAReassignment() {
        heldMs = 0;
        it.adding.add(3);
        it.lead(1, 1, 2);
        fallBehind();
        assertThat(writeAndCopy(4)).isEqualTo(40);
    }

    @Test
    void writersThatAreHeldBackAnywayMakeRoomForAReassignment() {
        it.adding.add(3);
        it.lead(1, 1, 2);
        for (int i = 0; i < 500; i++)
            new TestWrite(it.partition, ProduceRequest.ALL, BATCH_BYTES).admit(it);

        for (int i = 0; i < 25 * BATCHES_PER_SECOND; i++) {
            it.followerFetches(2, copied + 10, 1);
            copyOneBatch();
        }
        assertThat(it.call(it.partition::backpressure).isPaced()).isTrue();
    }

    @Test
    void writersDoNotWaitForAThrottledFollower() {
        it.lead(1, 1, 2);
        it.run(() -> it.partition.throttle(new Throttled(true, false)));
        fallBehind();
        assertThat(writeAndCopy(4)).isEqualTo(40);
    }

    @Test
    void writersDoNotWaitForABrokerThatMayNotJoin() {
        it.lead(1, 1, 2);
        it.registered.remove(3);
        fallBehind();
        assertThat(writeAndCopy(4)).isEqualTo(40);
    }
}
