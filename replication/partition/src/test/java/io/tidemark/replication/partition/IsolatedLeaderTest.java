package io.tidemark.replication.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.task.Outcome;
import io.tidemark.replication.log.Batches;
import io.tidemark.replication.metadata.CommittedIsr;
import io.tidemark.replication.partition.OneReplica.ProduceResults;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.request.ProduceRequest;
import io.tidemark.replication.request.ProduceResult;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A leader that is partitioned from the cluster but not from its clients fails their requests, and acknowledges
 * nothing.
 */
class IsolatedLeaderTest {
    private static final int ALL = ProduceRequest.ALL;

    private final OneReplica it = new OneReplica();

    @Test
    void pendingProduceFailsOnceTheBrokerSessionHasExpired() {
        it.lead(1, 1, 2, 3);
        ProduceResults produceResults = produce();
        it.passMs(900);
        assertThat(produceResults.isWaiting()).isTrue();
        it.loseControllers();
        it.passMs(100);
        assertThat(produceResults.error()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(it.isLeaderStale).isTrue();
    }

    @Test
    void leaderIsNotStaleUntilItsFailoverDelayIsOver() {
        it.lead(1, 1, 2, 3);
        it.failoverDelayMs = 3_200;
        it.loseControllers();
        ProduceResults results = produce();
        it.passMs(3_000);
        assertThat(it.isLeaderStale).isFalse();
        it.passMs(500);
        assertThat(results.error()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void slowProposalMakesNoLeaderStaleThatHoldsItsLease() {
        it.lead(1, 1, 2, 3);
        ProduceResults results = produce();
        it.passMs(10 * OneReplica.REPLACED_AFTER_MS);
        assertThat(it.proposed).hasSize(1);
        assertThat(it.isLeaderStale).isFalse();
        assertThat(results.isWaiting()).isTrue();
    }

    @Test
    void pendingProduceFailsWhenAProposalIsUnsettledForASession() {
        requireFailureAfterASession(new Outcome.Unknown<>("no response"));
    }

    @Test
    void pendingProduceFailsWhenNoControllerCouldBeReachedForASession() {
        requireFailureAfterASession(new Outcome.NotDone<>("no controller"));
    }

    private void requireFailureAfterASession(Outcome<CommittedIsr> ofEachTry) {
        it.lead(1, 1, 2, 3);
        it.holdsLease = false;
        ProduceResults produceResults = produce();
        for (int i = 0; i < 19; i++) {
            it.passMs(100);
            if (!it.proposed.isEmpty())
                it.answer(ofEachTry);
        }
        assertThat(produceResults.isWaiting()).isTrue();
        it.passMs(200);
        assertThat(produceResults.error()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void batchWithoutIdempotenceFailsAsSoonAsTheLeaderIsStale() {
        it.lead(1, 1, 2, 3);
        it.loseControllers();
        ProduceResults results = produce();
        results.isDuplicatedByRetry = true;
        it.passMs(400);
        assertThat(results.isWaiting()).isTrue();
        it.passMs(300);
        assertThat(it.isLeaderStale).isTrue();
        assertThat(results.error()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, ALL})
    void laterProduceIsRefusedBeforeTheAppend(int acks) {
        isolate();
        long end = it.log.logEndOffset();
        ProduceResults later = it.produce(acks);
        assertThat(later.error()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(it.log.logEndOffset()).isEqualTo(end);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, ALL})
    void anyWriterIsSentAwayAfterTheSameTime(int acks) {
        it.lead(1, 1, 2, 3);
        it.loseControllers();
        it.produce(acks);
        it.passMs(499);
        it.produce(acks);
        assertThat(it.isLeaderStale).isFalse();
        it.passMs(1);
        assertThat(it.produce(acks).error()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void leaderIsNotStaleWhileAllFollowersFetch() {
        it.lead(1, 1, 2, 3);
        it.loseControllers();
        ProduceResults produceResults = it.produce(ALL);
        for (int i = 0; i < 40; i++) {
            it.passMs(100);
            it.followerFetches(2, 0, 1);
            it.followerFetches(3, 1, 1);
        }
        assertThat(produceResults.results).extracting(ProduceResult::error)
                .as("without controllers, and slow; its own time is up first")
                .containsExactly(Errors.REQUEST_TIMED_OUT);
        assertThat(it.isLeaderStale).isFalse();
        assertThat(it.produce(ALL).isWaiting()).isTrue();
    }

    @Test
    void leaderIsNotStaleOnceTheFollowersFetchAgainInThisEpoch() {
        isolate();
        it.followerFetches(2, 1, 1);
        assertThat(it.isLeaderStale).isTrue();
        it.followerFetches(3, 1, 1);
        assertThat(it.isLeaderStale).isFalse();
        assertThat(it.produce(ALL).isWaiting()).isTrue();
    }

    @Test
    void leaderIsNotStaleOnceTheControllersRespond() {
        isolate();
        it.regainControllers();
        it.run(() -> it.partition.checkLag(false));
        assertThat(it.isLeaderStale).isFalse();
        assertThat(it.produce(ALL).isWaiting()).isTrue();
    }

    @Test
    void checkEndsWithTheLeaderEpoch() {
        isolate();
        it.follow(2, 2);
        assertThat(it.isLeaderStale).isFalse();
    }

    @Test
    void fetchesInTheNextEpochAcknowledgeNothing() {
        isolate();
        it.followerFetches(2, 1, 2);
        it.followerFetches(3, 1, 2);
        assertThat(it.log.highWatermark()).isZero();
        assertThat(it.isLeaderStale).isTrue();
    }

    /** Produces with the request timeout of Kafka's producer. */
    private ProduceResults produce() {
        ProduceResults produceResults = new ProduceResults();
        it.run(() -> it.partition
                .append(new ProduceRequest(Batches.of(it.scheduler.clock().wallMs(), new byte[10]),
                        AppendOrigin.CLIENT, ALL, 30_000, ProduceRequest.ANY_EPOCH, produceResults)));
        return produceResults;
    }

    /** Appends a record and isolates the broker until the pending request fails. */
    private void isolate() {
        it.lead(1, 1, 2, 3);
        it.loseControllers();
        ProduceResults produceResults = it.produce(ALL);
        it.passMs(600);
        assertThat(produceResults.error()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(it.isLeaderStale).isTrue();
    }
}
