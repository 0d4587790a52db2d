package io.tidemark.broker.transaction.coordinator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.tidemark.broker.coordinator.RecordExpiry;
import io.tidemark.broker.transaction.state.StoredProducer;
import io.tidemark.broker.transaction.state.StoredTransaction;
import io.tidemark.broker.transaction.state.TransactionLogFormat;
import io.tidemark.broker.transaction.state.TransactionRecord;
import io.tidemark.broker.transaction.state.TransactionState;
import io.tidemark.broker.transaction.state.TransactionsState;
import io.tidemark.broker.transactional.TransactionalProducer;
import io.tidemark.common.budget.StateKind;
import io.tidemark.sim.LevelCost;
import io.tidemark.sim.LiveHeap;
import java.util.List;
import java.util.function.IntFunction;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Tests the size of transactional ids, their budget, and the work for many open transactions. */
class TransactionMemoryTest {
    private static final TransactionLogFormat FORMAT = new TransactionLogFormat();

    private final TransactionCoordinatorFixture fixture = new TransactionCoordinatorFixture();

    @Test
    void aNewIdNeedsRoomInBothBudgets() {
        for (StateKind kind : List.of(StateKind.TRANSACTIONS, StateKind.PRODUCERS)) {
            fixture.budgets.of(kind).add(TransactionCoordinatorFixture.BUDGET_BYTES);
            assertThat(Errors.forCode(fixture.init().errorCode())).isEqualTo(Errors.POLICY_VIOLATION);
            assertThat(fixture.budgets.of(kind).refusals()).isEqualTo(1);
            fixture.budgets.of(kind).add(-TransactionCoordinatorFixture.BUDGET_BYTES);
        }
        assertThat(fixture.log.newest().ids()).isEmpty();
        assertThat(Errors.forCode(fixture.init().errorCode())).isEqualTo(Errors.NONE);
    }

    @Test
    void anExistingIdGoesOnWithFullBudgets() {
        fixture.init();
        long idleBytes = fixture.log.newest().sizeInBytes();
        for (StateKind kind : StateKind.values())
            fixture.budgets.of(kind).add(TransactionCoordinatorFixture.BUDGET_BYTES);

        TransactionalProducer producer = fixture.begin(0, 1);
        assertThat(fixture.log.newest().sizeInBytes()).isGreaterThan(idleBytes);
        assertThat(TransactionCoordinatorFixture.error(fixture.end(producer, true))).isEqualTo(Errors.NONE);
        fixture.respond(Errors.NONE);
        assertThat(fixture.state()).isEqualTo(TransactionState.COMPLETE_COMMIT);
        assertThat(fixture.log.newest().sizeInBytes()).isEqualTo(idleBytes);
    }

    @Test
    void everyStateIsKeptWithAllItsFields() {
        for (TransactionState state : TransactionState.values()) {
            for (int variant = 0; variant < 4; variant++) {
                StoredTransaction stored = new StoredTransaction(
                        new StoredProducer(1, (short) 2, (short) 3, variant == 1 ? 4 : -1,
                                variant == 2 ? 5 : -1),
                        6, (short) 7, state,
                        variant == 3 ? open(0).partitions() : StoredTransaction.NO_PARTITIONS,
                        8, 9);
                assertThat(withIds(1, _ -> stored).of(id(0))).isEqualTo(stored);
            }
        }
    }

    @Test
    void theEstimateIsNearTheRetainedHeap() {
        assertEstimate(TransactionMemoryTest::idle);
        assertEstimate(TransactionMemoryTest::open);
    }

    private static void assertEstimate(IntFunction<StoredTransaction> stored) {
        long before = LiveHeap.bytes();
        TransactionsState state = withIds(50_000, stored);
        long retained = LiveHeap.bytes() - before;
        assertThat(state.sizeInBytes()).isCloseTo(retained, withinPercentage(25));
    }

    @Test
    void manyTimedOutTransactionsAreAbortedInSteps() {
        int count = 2 * TransactionCompletion.ABORTED_PER_STEP + 1;
        var loaded = new TransactionCoordinatorFixture(withIds(count, TransactionMemoryTest::open), 1, 0);
        loaded.log.passMs(10_000);
        assertThat(loaded.sentMarkers).hasSize(TransactionCompletion.ABORTED_PER_STEP);
        loaded.log.passMs(2 * RecordExpiry.PAUSE_MS);
        assertThat(loaded.sentMarkers).hasSize(count);
    }

    private static TransactionsState withIds(int count, IntFunction<StoredTransaction> stored) {
        TransactionsState state = TransactionsState.EMPTY;
        for (int i = 0; i < count; i++)
            state = FORMAT.replay(state, new TransactionRecord(id(i), stored.apply(i)));
        return state;
    }

    private static String id(int number) {
        return "order-service-" + number;
    }

    private static StoredTransaction idle(int number) {
        return StoredTransaction.empty(StoredProducer.of(number), 1_000, 0);
    }

    private static StoredTransaction open(int number) {
        return idle(number).with(
                List.of(new TopicPartition("orders-" + number % 10, 0),
                        new TopicPartition("bills-" + number % 10, 0)),
                (short) 2, 0);
    }

    @LevelCost.Check
    void theCostOfANewIdStaysLevel() {
        LevelCost.require(2_000, i -> {
            if (i == 2_000)
                fixture.budgets.of(StateKind.TRANSACTIONS).add(TransactionCoordinatorFixture.BUDGET_BYTES);
            InitProducerIdRequestData request = new InitProducerIdRequestData().setTransactionalId("id" + i)
                    .setTransactionTimeoutMs(1_000);
            fixture.log
                    .step(step -> fixture.machine.initProducerIdRequests().init(request, i, step, _ -> {}));
        });
        assertThat(fixture.log.newest().ids()).hasSize(2_000);
    }
}
