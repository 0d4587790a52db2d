package io.tidemark.replication.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.flow.SimulatedWrite;
import io.tidemark.replication.log.Batches;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.request.ProduceRequest;
import org.junit.jupiter.api.Test;

/** Tests a leader whose healthy followers are far away, or take seconds for a response. */
class SlowLinksTest {
    private static final int MIB = 1 << 20;

    private final OneReplica it = new OneReplica(LogConfig.DEFAULT, 2, 1_000);

    private void sendTo(int broker, int bytes) {
        it.run(() -> it.partition.sentToFollower(broker, 0, bytes, bytes, MIB));
    }

    private void produceAndWait() {
        it.run(() -> it.partition.append(request(ProduceRequest.ALL, 1)));
    }

    private static ProduceRequest request(int acks, int bytes) {
        return new ProduceRequest(Batches.of(0, new byte[bytes]), AppendOrigin.CLIENT, acks, 30_000,
                ProduceRequest.ANY_EPOCH, new OneReplica.ProduceResults());
    }

    private void flood(int megabytes) {
        for (int i = 0; i < megabytes; i++)
            it.run(new SimulatedWrite(it.partition, request(ProduceRequest.ALL, 1_000_000),
                    () -> false)::admit);
    }

    private void sweep() {
        it.run(() -> it.partition.checkLag(false));
    }

    @Test
    void followerThatIsAlwaysOneRoundTripBehindTheHighWatermarkJoins() {
        it.lead(1, 1, 2);
        for (int offset = 0; offset < 3; offset++) {
            it.produce(1);
            it.followerFetches(2, offset + 1L, 1);
            it.passMs(100);
            it.followerFetches(3, offset, 1);
        }
        assertThat(it.proposed.element().brokers()).containsExactly(1, 2, 3);
    }

    @Test
    void highWatermarkStopsWaitingForAJoiningFollowerWithoutAnyRequest() {
        it.lead(1, 1, 2);
        for (int offset = 0; offset < 3; offset++) {
            it.produce(1);
            it.followerFetches(2, offset + 1L, 1);
            if (offset < 2)
                it.followerFetches(3, offset, 1);
        }
        assertThat(it.log.highWatermark()).isEqualTo(2);
        it.passMs(501);
        sweep();
        assertThat(it.log.highWatermark()).isEqualTo(3);
    }

    @Test
    void followerThatLagsByMostOfTheLagTimeStays() {
        it.lead(1, 1, 2, 3);
        for (int second = 0; second < 30; second++) {
            it.produce(1);
            it.followerFetches(2, second + 1L, 1);
            it.followerFetches(3, Math.max(0, second - 6), 1);
            it.passMs(1_000);
            sweep();
        }
        assertThat(it.proposed).isEmpty();
    }

    @Test
    void smallerResponseDoesNotShortenTheTimeForALargeOne() {
        it.lead(1, 1, 2, 3);
        produceAndWait();
        it.followerFetches(2, 1, 1);
        sendTo(3, MIB);
        it.passMs(1_900);
        sendTo(3, 100_000);
        it.passMs(400);
        assertThat(it.proposed).isEmpty();
    }

    @Test
    void followerOfUnknownSpeedHasTimeForAResponseOfSeveralMegabytes() {
        it.lead(1, 1, 2, 3);
        produceAndWait();
        it.followerFetches(2, 1, 1);
        sendTo(3, 4 * MIB);
        it.passMs(4_000);
        assertThat(it.proposed).isEmpty();
    }

    @Test
    void fastFollowerThatStopsAfterALargeResponseIsRemovedSoon() {
        it.lead(1, 1, 2, 3);
        produceAndWait();
        produceAndWait();
        it.followerFetches(2, 2, 1);
        sendTo(3, MIB);
        it.passMs(10);
        it.followerFetches(3, 1, 1);
        sendTo(3, 10 * MIB);
        it.passMs(2_600);
        assertThat(it.proposed.element().brokers()).containsExactly(1, 2);
    }

    @Test
    void writersWaitForFollowersThatCopyOtherPartitions() {
        it.lead(1, 1, 2);
        Partition other = it.openAnother(1);
        flood(10);
        long appended = it.log.logEndOffset();
        for (int second = 0; second < 4; second++) {
            it.run(() -> other.sentToFollower(2, 0, MIB, MIB, MIB));
            it.passMs(1_000);
        }
        assertThat(it.log.logEndOffset()).isEqualTo(appended);
    }

    @Test
    void responseThatTookSecondsDoesNotWidenTheWindowByItsSize() {
        it.lead(1, 1, 2);
        flood(25);
        it.passMs(2_000);
        it.followerFetches(2, it.log.logEndOffset(), 1);
        assertThat(it.call(it.partition::backpressure).unreplicatedBytes()).isLessThan(8L * MIB);
    }

    @Test
    void windowOfASlowLinkShrinksBelowItsFirstSize() {
        it.lead(1, 1, 2);
        flood(20);
        for (int second = 1; second <= 10; second++) {
            it.passMs(1_000);
            it.followerFetches(2, second, 1);
        }
        assertThat(it.call(it.partition::backpressure).unreplicatedBytes()).isLessThan(3L * MIB);
    }
}
