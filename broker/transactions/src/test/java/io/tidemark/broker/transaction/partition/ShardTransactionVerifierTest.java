package io.tidemark.broker.transaction.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.transactional.TransactionalProducer;
import io.tidemark.sim.LevelCost;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** A producer writes to a partition that broker 1 leads; the test plays the transaction's coordinator, broker 7. */
class ShardTransactionVerifierTest {
    private static final TransactionalProducer PRODUCER = new TransactionalProducer("tx", 5, (short) 3);

    private final VerifierFixture it = new VerifierFixture();
    private final List<String> results = new ArrayList<>();

    /** Requests a write; if it is admitted, appends one record. */
    private void enter(String name) {
        enter(name, PRODUCER);
    }

    private void enter(String name, TransactionalProducer producer) {
        it.addOrVerify(producer, true, error -> {
            results.add(name + " " + error);
            if (error == Errors.NONE)
                it.append(producer);
        });
    }

    private void answer(Errors error) {
        it.respond(error);
    }

    @Test
    void consecutiveWritesNeedOneRequest() {
        enter("a");
        enter("b");
        enter("c");
        assertThat(it.requests()).hasSize(1);
        assertThat(results).isEmpty();
        answer(Errors.NONE);
        assertThat(results).containsExactly("a NONE", "b NONE", "c NONE");
        enter("d");
        assertThat(results).last().isEqualTo("d NONE");
        assertThat(it.requests()).hasSize(1);
    }

    @Test
    void equalWritesBehindARefusedOneAreRefused() {
        enter("a");
        enter("b");
        enter("next", new TransactionalProducer("tx", 5, (short) 4));
        answer(Errors.PRODUCER_FENCED);
        assertThat(results).containsExactly("a PRODUCER_FENCED", "b PRODUCER_FENCED");
        assertThat(it.requests()).hasSize(2);
        answer(Errors.NONE);
        assertThat(results).last().isEqualTo("next NONE");
    }

    @Test
    void aResponseFromBeforeAMarkerIsDiscarded() {
        enter("a");
        it.marker(PRODUCER, (short) 3);
        answer(Errors.NONE);
        assertThat(results).isEmpty();
        assertThat(it.requests()).hasSize(2);
        answer(Errors.INVALID_TXN_STATE);
        assertThat(results).containsExactly("a INVALID_TXN_STATE");
        assertThat(it.log().isInTransaction(5, (short) 3)).isFalse();
    }

    @Test
    void afterAMarkerTheNextWriteIsVerifiedAgain() {
        enter("a");
        answer(Errors.NONE);
        it.marker(PRODUCER, (short) 3);
        enter("b");
        assertThat(results).hasSize(1);
        answer(Errors.NONE);
        assertThat(results).containsExactly("a NONE", "b NONE");
    }

    /** The marker is waiting then: the transaction is still open in the log, and the record would follow its marker. */
    @Test
    void whileThePartitionIsHeldEachWriteIsVerified() {
        enter("a");
        answer(Errors.NONE);
        it.hold();
        it.marker(PRODUCER, (short) 3);
        assertThat(it.log().isInTransaction(5, (short) 3)).isTrue();
        enter("late");
        assertThat(results).containsExactly("a NONE");
        answer(Errors.INVALID_TXN_STATE);
        assertThat(results).last().isEqualTo("late INVALID_TXN_STATE");
        it.passMs(1_000);
        assertThat(it.log().isInTransaction(5, (short) 3)).isFalse();
    }

    @Test
    void aResponseFromAnEarlierLeaderEpochIsDiscarded() {
        enter("a");
        it.lead(false);
        it.lead(true);
        answer(Errors.NONE);
        assertThat(results).isEmpty();
        answer(Errors.NONE);
        assertThat(results).containsExactly("a NONE");
    }

    @Test
    void writesFailWhenTheBrokerDoesNotLeadAnyMore() {
        enter("a");
        enter("b");
        it.lead(false);
        answer(Errors.NONE);
        enter("c");
        assertThat(results).containsExactly("a NOT_LEADER_OR_FOLLOWER", "b NOT_LEADER_OR_FOLLOWER",
                "c NOT_LEADER_OR_FOLLOWER");
    }

    @Test
    void anUnavailableCoordinatorIsRetried() {
        enter("a");
        answer(Errors.NOT_COORDINATOR);
        it.passMs(50);
        it.disconnect();
        it.passMs(50);
        it.coordinator = -1;
        answer(Errors.COORDINATOR_LOAD_IN_PROGRESS);
        it.passMs(1_000);
        assertThat(results).isEmpty();
        it.coordinator = VerifierFixture.COORDINATOR;
        it.passMs(500);
        enter("b");
        answer(Errors.NONE);
        assertThat(results).containsExactly("a NONE", "b NONE");
    }

    @Test
    void retriesOfAnUnavailableCoordinatorAreBounded() {
        it.coordinator = -1;
        enter("a");
        it.passMs(ShardTransactionVerifier.MAX_COORDINATOR_RETRY_MS - 1_000);
        enter("b");
        assertThat(results).isEmpty();
        it.passMs(2_500);
        assertThat(results).containsExactly("a COORDINATOR_NOT_AVAILABLE", "b COORDINATOR_NOT_AVAILABLE");
        it.passMs(60_000);
        assertThat(results).hasSize(2);
    }

    @Test
    void aSlowCoordinatorsResponseCounts() {
        enter("a");
        it.passMs(6_000);
        answer(Errors.NONE);
        assertThat(results).containsExactly("a NONE");
    }

    @Test
    void aRequestWithoutAResponseTimesOut() {
        enter("a");
        it.passMs(2 * ShardTransactionVerifier.RESPONSE_TIMEOUT_MS + 1);
        assertThat(results).containsExactly("a COORDINATOR_NOT_AVAILABLE");
        results.clear();
        enter("a");
        assertThat(it.requests()).hasSize(2);
        answer(Errors.PRODUCER_FENCED);
        assertThat(results).as("it comes too late").isEmpty();
        answer(Errors.NONE);
        assertThat(results).containsExactly("a NONE");
    }

    @Test
    void anEndingTransactionIsRetriedBrieflyThenTheWriteFails() {
        enter("a");
        answer(Errors.CONCURRENT_TRANSACTIONS);
        it.passMs(VerifierFixture.PAUSE_MS);
        answer(Errors.NONE);
        assertThat(results).containsExactly("a NONE");
        it.marker(PRODUCER, (short) 4);
        enter("b", new TransactionalProducer("tx", 5, (short) 4));
        for (int waitedMs = 0; waitedMs <= VerifierFixture.MAX_MS; waitedMs += VerifierFixture.PAUSE_MS) {
            answer(Errors.CONCURRENT_TRANSACTIONS);
            it.passMs(VerifierFixture.PAUSE_MS);
        }
        assertThat(results).last().isEqualTo("b CONCURRENT_TRANSACTIONS");
    }

    @Test
    void partitionsOfATransactionShareARequest() {
        TopicPartition other = new TopicPartition(VerifierFixture.ID.topic(), 1);
        it.shard.run(() -> {
            enter("a");
            it.verifier.addOrVerify(other, new ShardTransactionVerifier.PendingWrite(PRODUCER, true, true,
                    error -> results.add("b " + error)));
            it.verifier.addOrVerify(other,
                    new ShardTransactionVerifier.PendingWrite(new TransactionalProducer("ty", 6, (short) 0),
                            true, true,
                            error -> results.add("c " + error)));
        });
        it.passMs(0);
        assertThat(it.requests()).extracting(each -> each.transactions().stream().findFirst().orElseThrow()
                .topics().stream().findFirst().orElseThrow().partitions())
                .containsExactly(List.of(0, 1), List.of(1));
    }

    @Test
    void pendingWritesAreBounded() {
        for (int i = 0; i < ShardTransactionVerifier.MAX_WAITING; i++)
            enter("waits");
        assertThat(results).isEmpty();
        enter("one more");
        assertThat(results).containsExactly("one more COORDINATOR_NOT_AVAILABLE");
    }

    @Test
    void aWriteRequestedInACallbackIsQueuedLast() {
        it.addOrVerify(PRODUCER, true, _ -> enter("again"));
        enter("b");
        answer(Errors.PRODUCER_FENCED);
        assertThat(results).containsExactly("b PRODUCER_FENCED");
        answer(Errors.NONE);
        assertThat(results).containsExactly("b PRODUCER_FENCED", "again NONE");
    }

    @LevelCost.Check
    void theCostOfAPendingWriteStaysLevel() {
        LevelCost.require(ShardTransactionVerifier.MAX_WAITING, _ -> enter("waits"));
    }
}
