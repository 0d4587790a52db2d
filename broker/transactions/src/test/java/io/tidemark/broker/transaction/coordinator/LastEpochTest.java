package io.tidemark.broker.transaction.coordinator;

import static io.tidemark.broker.transaction.coordinator.TransactionCoordinatorFixture.error;
import static io.tidemark.broker.transaction.coordinator.TransactionCoordinatorFixture.partition;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.transaction.state.StoredProducer;
import io.tidemark.broker.transaction.state.StoredTransaction;
import io.tidemark.broker.transaction.state.TransactionLogFormat;
import io.tidemark.broker.transaction.state.TransactionRecord;
import io.tidemark.broker.transaction.state.TransactionState;
import io.tidemark.broker.transaction.state.TransactionsState;
import io.tidemark.broker.transactional.TransactionEnd;
import io.tidemark.broker.transactional.TransactionalProducer;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** When the epochs of a producer id are exhausted, each way to get another one yields a new producer id. */
class LastEpochTest {
    private static final long ID = 5;
    private static final long NEXT_ID = 77;
    private static final short OF_MARKERS = Short.MAX_VALUE;
    private static final TransactionalProducer LAST = producer(ID, StoredProducer.LAST_EPOCH);
    private static final TransactionalProducer BEYOND = producer(ID, OF_MARKERS);

    private static TransactionalProducer producer(long id, int epoch) {
        return new TransactionalProducer(TransactionCoordinatorFixture.ID, id, (short) epoch);
    }

    private static TransactionalProducer of(InitProducerIdResponseData given) {
        return producer(given.producerId(), given.producerEpoch());
    }

    private static TransactionalProducer of(EndTxnResponseData given) {
        assertThat(error(given)).isEqualTo(Errors.NONE);
        return producer(given.producerId(), given.producerEpoch());
    }

    /** A coordinator that loads this transaction from its log. */
    private static TransactionCoordinatorFixture desk(TransactionState state, int epoch, long nextId,
            int... partitions) {
        var all = StoredTransaction.NO_PARTITIONS;
        for (int each : partitions)
            all = all.plus(partition(each));
        StoredTransaction stored = new StoredTransaction(
                new StoredProducer(ID, (short) epoch, StoredProducer.NO_EPOCH, StoredProducer.NO_ID, nextId),
                TransactionCoordinatorFixture.TIMEOUT_MS, TransactionEnd.FIRST_WITH_NEW_EPOCH, state, all, 0,
                0);
        return reloaded(new TransactionRecord(TransactionCoordinatorFixture.ID, stored));
    }

    private static TransactionCoordinatorFixture reloaded(TransactionRecord record) {
        TransactionLogFormat format = new TransactionLogFormat();
        TransactionRecord read = Objects
                .requireNonNull(format.read(format.key(record), format.value(record)));
        return new TransactionCoordinatorFixture(format.replay(TransactionsState.EMPTY, read), 2, 0);
    }

    private static TransactionCoordinatorFixture reloaded(TransactionCoordinatorFixture fixture) {
        return reloaded(new TransactionRecord(TransactionCoordinatorFixture.ID, fixture.stored()));
    }

    private static TransactionCoordinatorFixture openWithLastEpoch() {
        TransactionCoordinatorFixture fixture = desk(TransactionState.EMPTY, StoredProducer.LAST_EPOCH,
                StoredProducer.NO_ID);
        assertThat(fixture.add(LAST, 0)).isEqualTo(Errors.NONE);
        return fixture;
    }

    /** Asserts that the markers have the last epoch, and that the next transaction has another producer id. */
    private static void continuesWithNewId(TransactionCoordinatorFixture fixture,
            TransactionalProducer next) {
        assertThat(next.id()).isNotEqualTo(ID);
        assertThat(next.epoch()).isZero();
        assertThat(fixture.add(next, 1)).isEqualTo(Errors.CONCURRENT_TRANSACTIONS);
        assertThat(error(fixture.end(next, false))).isEqualTo(Errors.CONCURRENT_TRANSACTIONS);
        assertThat(fixture.sentMarkers.getFirst().end().producerEpoch()).isEqualTo(OF_MARKERS);
        fixture.respond(Errors.NONE);
        assertThat(fixture.add(next, 1)).isEqualTo(Errors.NONE);
        assertThat(fixture.add(LAST, 1)).isNotIn(Errors.NONE, Errors.CONCURRENT_TRANSACTIONS);
        assertThat(of(Objects.requireNonNull(fixture.end(next, true)))).isEqualTo(producer(next.id(), 1));
    }

    @Test
    void anEndReturnsAnotherId() {
        for (boolean commits : List.of(true, false)) {
            TransactionCoordinatorFixture fixture = openWithLastEpoch();
            continuesWithNewId(fixture, of(Objects.requireNonNull(fixture.end(LAST, commits))));
        }
    }

    @Test
    void aRepeatedEndGetsTheSameResponseFromTheNextCoordinator() {
        TransactionCoordinatorFixture fixture = openWithLastEpoch();
        EndTxnResponseData ended = Objects.requireNonNull(fixture.end(LAST, true));
        TransactionCoordinatorFixture successor = reloaded(fixture);
        assertThat(error(successor.end(LAST, true))).isEqualTo(Errors.CONCURRENT_TRANSACTIONS);
        assertThat(successor.init(ID, StoredProducer.LAST_EPOCH).errorCode())
                .isEqualTo(Errors.CONCURRENT_TRANSACTIONS.code());
        successor.respond(Errors.NONE);
        assertThat(successor.end(LAST, true)).isEqualTo(ended);
        assertThat(reloaded(successor).end(LAST, true)).isEqualTo(ended);
        assertThat(of(reloaded(successor).init(ID, StoredProducer.LAST_EPOCH))).isEqualTo(of(ended));
    }

    @Test
    void aTimedOutTransactionLeadsToAnotherId() {
        TransactionCoordinatorFixture fixture = openWithLastEpoch();
        fixture.hasProducerIds = false;
        fixture.log.passMs(2 * TransactionCoordinatorFixture.TIMEOUT_MS);
        assertThat(fixture.state()).isEqualTo(TransactionState.ONGOING);
        fixture.hasProducerIds = true;
        fixture.log.passMs(TransactionCoordinatorFixture.TIMEOUT_MS);
        assertThat(fixture.state()).isEqualTo(TransactionState.PREPARE_ABORT);
        assertThat(fixture.sentMarkers.getFirst().end())
                .isEqualTo(new TransactionEnd(ID, OF_MARKERS, false, 2, (short) 2));

        assertThat(fixture.add(LAST, 1)).isEqualTo(Errors.PRODUCER_FENCED);
        assertThat(error(fixture.end(LAST, false))).isEqualTo(Errors.CONCURRENT_TRANSACTIONS);
        fixture.respond(Errors.NONE);
        assertThat(fixture.stored().producer()).isEqualTo(new StoredProducer(fixture.stored().producer().id(),
                (short) 0, StoredProducer.NO_EPOCH, ID, StoredProducer.NO_ID));
        assertThat(fixture.add(LAST, 1)).isEqualTo(Errors.PRODUCER_FENCED);
        assertThat(error(fixture.end(LAST, true))).isEqualTo(Errors.PRODUCER_FENCED);
        assertThat(error(fixture.end(LAST, false, false))).as("older").isEqualTo(Errors.PRODUCER_FENCED);
        TransactionalProducer next = of(Objects.requireNonNull(fixture.end(LAST, false)));
        assertThat(next).isEqualTo(producer(fixture.stored().producer().id(), 0));
        assertThat(next.id()).isNotEqualTo(ID);
        assertThat(fixture.add(next, 0)).isEqualTo(Errors.NONE);
    }

    @Test
    void aProducerThatTakesOverGetsAnotherId() {
        TransactionCoordinatorFixture busy = openWithLastEpoch();
        assertThat(busy.init().errorCode()).isEqualTo(Errors.CONCURRENT_TRANSACTIONS.code());
        assertThat(busy.sentMarkers.getFirst().end().producerEpoch()).isEqualTo(OF_MARKERS);
        busy.respond(Errors.NONE);
        InitProducerIdResponseData afterAbort = busy.init();
        assertThat(afterAbort.producerId()).isNotEqualTo(ID);
        assertThat(afterAbort.producerEpoch()).isEqualTo((short) 1);
        assertThat(error(busy.end(LAST, false))).isNotIn(Errors.NONE, Errors.CONCURRENT_TRANSACTIONS);

        TransactionCoordinatorFixture idle = desk(TransactionState.EMPTY, StoredProducer.LAST_EPOCH,
                StoredProducer.NO_ID);
        InitProducerIdResponseData given = idle.init(ID, StoredProducer.LAST_EPOCH);
        assertThat(given.producerId()).isNotEqualTo(ID);
        assertThat(given.producerEpoch()).isZero();
        assertThat(idle.init(ID, StoredProducer.LAST_EPOCH)).isEqualTo(given);
    }

    @Test
    void olderProducersKeepTheLastEpochUntilTheyRequestAnother() {
        TransactionCoordinatorFixture fixture = openWithLastEpoch();
        assertThat(error(fixture.end(LAST, true, false))).isEqualTo(Errors.NONE);
        assertThat(fixture.sentMarkers.getFirst().end().producerEpoch()).isEqualTo(LAST.epoch());
        fixture.respond(Errors.NONE);
        assertThat(fixture.add(LAST, 1)).isEqualTo(Errors.NONE);
    }

    // ---- records of earlier coordinators, which raised the epoch too far

    /** The markers had an epoch that no partition accepts. */
    @Test
    void anEndBeyondTheLastEpochIsCompleted() {
        TransactionCoordinatorFixture commit = desk(TransactionState.PREPARE_COMMIT, Short.MIN_VALUE, NEXT_ID,
                0);
        assertThat(commit.sentMarkers.getFirst().end())
                .isEqualTo(new TransactionEnd(ID, OF_MARKERS, true, 2, (short) 0));
        assertThat(error(commit.end(BEYOND, true))).isEqualTo(Errors.CONCURRENT_TRANSACTIONS);
        commit.respond(Errors.NONE);
        assertThat(of(Objects.requireNonNull(commit.end(BEYOND, true)))).isEqualTo(producer(NEXT_ID, 0));
        assertThat(commit.add(producer(NEXT_ID, 0), 1)).isEqualTo(Errors.NONE);

        TransactionCoordinatorFixture abort = desk(TransactionState.PREPARE_ABORT, Short.MIN_VALUE,
                StoredProducer.NO_ID, 0);
        assertThat(abort.sentMarkers.getFirst().end().producerEpoch()).isEqualTo(OF_MARKERS);
        abort.respond(Errors.NONE);
        assertThat(abort.add(BEYOND, 1)).as("of which a part was aborted").isEqualTo(Errors.PRODUCER_FENCED);
        TransactionalProducer next = of(abort.init());
        assertThat(next).isEqualTo(producer(abort.stored().producer().id(), 0));
        assertThat(next.id()).isNotEqualTo(ID);
    }

    @Test
    void aProducerWithTheEpochOfMarkersGetsAnotherId() {
        TransactionCoordinatorFixture aborted = desk(TransactionState.COMPLETE_ABORT, OF_MARKERS,
                StoredProducer.NO_ID);
        for (TransactionalProducer each : List.of(LAST, BEYOND)) {
            TransactionalProducer next = of(
                    Objects.requireNonNull(reloaded(aborted).end(each, /* commits */ false)));
            assertThat(next.id()).isNotEqualTo(ID);
            assertThat(next.epoch()).isZero();
        }

        TransactionCoordinatorFixture open = desk(TransactionState.ONGOING, OF_MARKERS, StoredProducer.NO_ID,
                0);
        assertThat(open.add(BEYOND, 0, 1)).isEqualTo(Errors.NONE);
        TransactionalProducer next = of(Objects.requireNonNull(open.end(BEYOND, true)));
        assertThat(open.sentMarkers.getFirst().end())
                .isEqualTo(new TransactionEnd(ID, OF_MARKERS, true, 2, (short) 0));
        continuesWithNewId(open, next);
    }

    @Test
    void negativeEpochsCountAsExhausted() {
        for (int epoch : new int[] {Short.MIN_VALUE, Short.MIN_VALUE + 1, -1}) {
            InitProducerIdResponseData given = desk(TransactionState.EMPTY, epoch, StoredProducer.NO_ID)
                    .init();
            assertThat(given.producerId()).isNotEqualTo(ID);
            assertThat(given.producerEpoch()).isZero();
        }
    }
}
