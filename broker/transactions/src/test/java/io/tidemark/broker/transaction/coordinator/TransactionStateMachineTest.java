package io.tidemark.broker.transaction.coordinator;

import static io.tidemark.broker.transaction.coordinator.TransactionCoordinatorFixture.error;
import static io.tidemark.broker.transaction.coordinator.TransactionCoordinatorFixture.partition;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.coordinator.SteppedMachine.Log;
import io.tidemark.broker.transaction.coordinator.TransactionCoordinatorFixture.SentMarkers;
import io.tidemark.broker.transaction.state.TransactionState;
import io.tidemark.broker.transactional.TransactionEnd;
import io.tidemark.broker.transactional.TransactionalProducer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class TransactionStateMachineTest {
    private final TransactionCoordinatorFixture fixture = new TransactionCoordinatorFixture();

    private static TransactionalProducer of(InitProducerIdResponseData given) {
        return new TransactionalProducer(TransactionCoordinatorFixture.ID, given.producerId(),
                given.producerEpoch());
    }

    private static TransactionalProducer next(TransactionalProducer producer) {
        return new TransactionalProducer(producer.transactionalId(), producer.id(),
                (short) (producer.epoch() + 1));
    }

    @Test
    void completesOnceAllPartitionsHaveTheMarker() {
        TransactionalProducer producer = fixture.begin(0, 1);
        EndTxnResponseData answer = Objects.requireNonNull(fixture.end(producer, true));
        assertThat(answer.producerEpoch()).isEqualTo((short) 1);
        assertThat(fixture.state()).isEqualTo(TransactionState.PREPARE_COMMIT);
        SentMarkers first = fixture.sentMarkers.getFirst();
        assertThat(first.end()).isEqualTo(new TransactionEnd(producer.id(), (short) 1, true, 1, (short) 2));
        assertThat(fixture.add(next(producer), 0)).isEqualTo(Errors.CONCURRENT_TRANSACTIONS);

        fixture.respond(fixture.sentMarkers.removeFirst(),
                Map.of(partition(0), Errors.NONE, partition(1), Errors.NOT_LEADER_OR_FOLLOWER));
        assertThat(fixture.sentMarkers).isEmpty();
        fixture.log.passMs(TransactionCompletion.RETRY_MS);
        assertThat(fixture.sentMarkers.getFirst().partitions()).containsExactly(partition(1));
        fixture.respond(Errors.NONE);
        assertThat(fixture.state()).isEqualTo(TransactionState.COMPLETE_COMMIT);
        assertThat(fixture.add(next(producer), 0)).isEqualTo(Errors.NONE);
    }

    @Test
    void noMarkerIsSentBeforeTheDecisionIsCommitted() {
        TransactionalProducer producer = fixture.begin(0);
        fixture.log.log(Log.WAITS);
        assertThat(fixture.end(producer, true)).isNull();
        fixture.log.passMs(TransactionCompletion.RETRY_MS);
        assertThat(fixture.sentMarkers).isEmpty();
        assertThat(fixture.verify(producer, 0)).isEqualTo(Errors.PRODUCER_FENCED);

        TransactionCoordinatorFixture successor = new TransactionCoordinatorFixture(fixture.log.survivors(0),
                2, fixture.log.nowMs());
        assertThat(successor.state()).isEqualTo(TransactionState.ONGOING);
        assertThat(successor.verify(producer, 0)).isEqualTo(Errors.NONE);
    }

    @Test
    void markersAreSentEvenIfTheAppendTimedOut() {
        TransactionalProducer producer = fixture.begin(0);
        fixture.log.log(Log.WAITS);
        fixture.end(producer, true);
        fixture.log.timeOut();
        assertThat(fixture.sentMarkers).isEmpty();
        fixture.log.commit();
        fixture.log.passMs(TransactionCompletion.RETRY_MS);
        assertThat(fixture.sentMarkers).hasSize(1);
    }

    @Test
    void transactionGetsItsMarkersAfterTheCompletionOfTheLastOneTimedOut() {
        TransactionalProducer producer = fixture.begin(0);
        fixture.end(producer, true);
        fixture.log.log(Log.WAITS);
        fixture.respond(Errors.NONE);
        fixture.log.timeOut();
        fixture.add(next(producer), 1);
        fixture.log.commit();
        fixture.end(next(producer), true);
        fixture.log.commit();
        assertThat(fixture.sentMarkers).flatExtracting(SentMarkers::partitions).containsExactly(partition(1));
    }

    @Test
    void theNextCoordinatorSendsTheMarkers() {
        TransactionalProducer producer = fixture.begin(0, 1);
        fixture.end(producer, false);
        TransactionCoordinatorFixture successor = new TransactionCoordinatorFixture(fixture.log.committed(),
                2, fixture.log.nowMs());
        SentMarkers sentMarkers = successor.sentMarkers.getFirst();
        assertThat(sentMarkers.end())
                .isEqualTo(new TransactionEnd(producer.id(), (short) 1, false, 2, (short) 2));
        assertThat(sentMarkers.partitions()).containsExactlyInAnyOrder(partition(0), partition(1));
        successor.respond(Errors.NONE);
        assertThat(successor.state()).isEqualTo(TransactionState.COMPLETE_ABORT);
    }

    @Test
    void markersAreSentAgainWithoutAResponse() {
        fixture.end(fixture.begin(0), true);
        SentMarkers lost = fixture.sentMarkers.removeFirst();
        fixture.log.passMs(TransactionCompletion.RESPONSE_TIMEOUT_MS);
        assertThat(fixture.sentMarkers).containsExactly(lost);
        fixture.respond(lost, Map.of(partition(0), Errors.NONE));
        fixture.respond(Errors.NONE);
        assertThat(fixture.state()).isEqualTo(TransactionState.COMPLETE_COMMIT);
    }

    @Test
    void aRepeatedEndIsNotMistakenForTheNextOne() {
        TransactionalProducer producer = fixture.begin(0);
        fixture.end(producer, true);
        assertThat(error(fixture.end(producer, true))).isEqualTo(Errors.CONCURRENT_TRANSACTIONS);
        assertThat(error(fixture.end(producer, false))).isEqualTo(Errors.CONCURRENT_TRANSACTIONS);
        fixture.respond(Errors.NONE);
        assertThat(error(fixture.end(producer, false))).isEqualTo(Errors.INVALID_TXN_STATE);
        assertThat(Objects.requireNonNull(fixture.end(producer, true)).producerEpoch()).isEqualTo((short) 1);

        TransactionalProducer now = next(producer);
        fixture.add(now, 0);
        assertThat(error(fixture.end(producer, true))).as("late").isEqualTo(Errors.PRODUCER_FENCED);
        assertThat(fixture.state()).isEqualTo(TransactionState.ONGOING);
        assertThat(error(fixture.end(now, false))).isEqualTo(Errors.NONE);
    }

    @Test
    void olderProducersKeepTheirEpoch() {
        TransactionalProducer producer = fixture.begin(0);
        assertThat(error(fixture.end(producer, true, false))).isEqualTo(Errors.NONE);
        assertThat(fixture.sentMarkers.getFirst().end().producerEpoch()).isEqualTo(producer.epoch());
        fixture.respond(Errors.NONE);
        assertThat(error(fixture.end(producer, true, false))).isEqualTo(Errors.NONE);
        assertThat(error(fixture.end(producer, false, false))).isEqualTo(Errors.INVALID_TXN_STATE);
        assertThat(fixture.add(producer, 1)).isEqualTo(Errors.NONE);
    }

    @Test
    void theNextTransactionOfAnOlderProducerWaitsForTheEndOfTheLastOne() {
        TransactionalProducer producer = fixture.begin(0);
        fixture.end(producer, true, false);
        List<Errors> first = fixture.add(producer, (short) 0, 1);
        List<Errors> again = fixture.add(producer, (short) 0, 1);
        assertThat(first).containsExactly(Errors.CONCURRENT_TRANSACTIONS);
        assertThat(again).isEmpty();
        fixture.respond(Errors.NONE);
        fixture.log.passMs(0);
        assertThat(again).containsExactly(Errors.NONE);
        assertThat(fixture.stored().partitions()).containsExactly(partition(1));

        fixture.end(producer, true, false);
        List<Errors> tooLong = fixture.add(producer, (short) 0, 2);
        fixture.log.passMs(TransactionPartitions.MAX_WAIT_MS);
        assertThat(tooLong).containsExactly(Errors.CONCURRENT_TRANSACTIONS);
        List<Errors> atTheEnd = fixture.add(producer, (short) 0, 2);
        fixture.log.end(Errors.NOT_COORDINATOR);
        assertThat(atTheEnd).containsExactly(Errors.NOT_COORDINATOR);
    }

    @Test
    void aNewProducerAbortsTheOpenTransactionOfTheOldOne() {
        TransactionalProducer old = fixture.begin(0);
        assertThat(fixture.init().errorCode()).isEqualTo(Errors.CONCURRENT_TRANSACTIONS.code());
        assertThat(fixture.sentMarkers.getFirst().end().isCommit()).isFalse();
        assertThat(fixture.init().errorCode()).isEqualTo(Errors.CONCURRENT_TRANSACTIONS.code());
        fixture.respond(Errors.NONE);
        InitProducerIdResponseData given = fixture.init();
        assertThat(given.producerId()).isEqualTo(old.id());
        assertThat(given.producerEpoch()).isEqualTo((short) 2);
        assertThat(fixture.add(old, 0)).isEqualTo(Errors.PRODUCER_FENCED);
        assertThat(error(fixture.end(old, true))).isEqualTo(Errors.PRODUCER_FENCED);
    }

    @Test
    void aRetriedInitGetsTheSameEpoch() {
        InitProducerIdResponseData first = fixture.init();
        InitProducerIdResponseData second = fixture.init(first.producerId(), first.producerEpoch());
        assertThat(second.producerEpoch()).isEqualTo((short) 1);
        assertThat(fixture.init(first.producerId(), first.producerEpoch())).isEqualTo(second);

        fixture.add(of(second), 0);
        assertThat(fixture.init(first.producerId(), first.producerEpoch()).errorCode()).as("late")
                .isEqualTo(Errors.PRODUCER_FENCED.code());
        assertThat(fixture.state()).isEqualTo(TransactionState.ONGOING);
        assertThat(fixture.init(first.producerId(), 7).errorCode()).isEqualTo(Errors.PRODUCER_FENCED.code());
    }

    /** Also during the end of its last transaction, or if its first request has aborted that. */
    @Test
    void aProducerThatMissedItsNextEpochMayRequestItAgain() {
        TransactionalProducer producer = fixture.begin(0);
        for (int i = 0; i < 2; i++)
            assertThat(fixture.init(producer.id(), producer.epoch()).errorCode())
                    .isEqualTo(Errors.CONCURRENT_TRANSACTIONS.code());
        TransactionCoordinatorFixture successor = new TransactionCoordinatorFixture(fixture.log.committed(),
                2, fixture.log.nowMs());
        successor.respond(Errors.NONE);
        for (int i = 0; i < 2; i++)
            assertThat(of(successor.init(producer.id(), producer.epoch()))).isEqualTo(next(producer));
        assertThat(successor.add(next(producer), 0)).isEqualTo(Errors.NONE);
        assertThat(successor.init(producer.id(), producer.epoch()).errorCode()).as("late")
                .isEqualTo(Errors.PRODUCER_FENCED.code());
    }

    /**
     * Without an epoch bump a transaction ends with the epoch that it began with; the epoch before is another
     * producer's.
     */
    @Test
    void aReplacedProducerIsFencedAfterTheEndOfAnotherTransaction() {
        TransactionalProducer replaced = of(fixture.init());
        TransactionalProducer producer = fixture.begin(0);
        fixture.end(producer, true, false);
        fixture.respond(Errors.NONE);
        assertThat(fixture.state()).isEqualTo(TransactionState.COMPLETE_COMMIT);
        assertThat(error(fixture.end(replaced, true))).isEqualTo(Errors.PRODUCER_FENCED);
        assertThat(fixture.init(replaced.id(), replaced.epoch()).errorCode())
                .isEqualTo(Errors.PRODUCER_FENCED.code());
    }

    @Test
    void timedOutTransactionsAreAborted() {
        TransactionalProducer producer = fixture.begin(0);
        fixture.log.passMs(TransactionCoordinatorFixture.TIMEOUT_MS);
        assertThat(fixture.state()).isEqualTo(TransactionState.ONGOING);
        fixture.log.passMs(10_000);
        assertThat(fixture.state()).isEqualTo(TransactionState.PREPARE_ABORT);
        assertThat(error(fixture.end(producer, true))).isEqualTo(Errors.CONCURRENT_TRANSACTIONS);
        fixture.respond(Errors.NONE);
        assertThat(error(fixture.end(producer, true))).as("KAFKA-20785").isEqualTo(Errors.PRODUCER_FENCED);
        assertThat(fixture.add(producer, 1)).isEqualTo(Errors.PRODUCER_FENCED);
        assertThat(Objects.requireNonNull(fixture.end(producer, false)).producerEpoch())
                .isEqualTo(next(producer).epoch());
    }

    @Test
    void partitionsOutsideTheTransactionAreRefused() {
        TransactionalProducer producer = fixture.begin(0);
        assertThat(fixture.verify(producer, 0)).isEqualTo(Errors.NONE);
        assertThat(fixture.verify(producer, 1)).isEqualTo(Errors.TRANSACTION_ABORTABLE);
        assertThat(fixture.verify(next(producer), 0)).isEqualTo(Errors.PRODUCER_FENCED);
        fixture.log.log(Log.WAITS);
        assertThat(fixture.add(producer, 1)).isNull();
        assertThat(fixture.verify(producer, 1)).isEqualTo(Errors.CONCURRENT_TRANSACTIONS);
        fixture.log.commit();
        assertThat(fixture.verify(producer, 1)).isEqualTo(Errors.NONE);
    }

    @Test
    void aProducerWithoutATransactionMayAbortButNotCommit() {
        TransactionalProducer producer = of(fixture.init());
        assertThat(error(fixture.end(producer, true))).isEqualTo(Errors.INVALID_TXN_STATE);
        assertThat(Objects.requireNonNull(fixture.end(producer, false)).producerEpoch()).isEqualTo((short) 1);
        assertThat(fixture.sentMarkers).isEmpty();
        assertThat(fixture.state()).isEqualTo(TransactionState.COMPLETE_ABORT);
    }

    @Test
    void unusedTransactionalIdsExpire() {
        fixture.init();
        fixture.log.passMs(TransactionCoordinatorFixture.EXPIRATION_MS - 1);
        assertThat(fixture.log.committed().ids()).hasSize(1);
        fixture.log.passMs(60_000);
        assertThat(fixture.log.committed().ids()).isEmpty();
        assertThat(fixture.log.committed().sizeInBytes()).isZero();
        assertThat(fixture.log.committed().open()).isEmpty();
    }
}
