package io.tidemark.broker.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.transactional.TransactionEnd;
import io.tidemark.sim.SeededRandomness;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Transactional records in a coordinator's log (KIP-98, KIP-890). */
class CoordinatorTransactionsTest {
    private final CoordinatorFixture it = new CoordinatorFixture();

    @BeforeEach
    void lead() {
        it.assign(CoordinatorFixture.SELF, 1, 2);
        it.replicate();
    }

    private static TransactionEnd end(long producerId, int epoch, boolean isCommit, int version) {
        return new TransactionEnd(producerId, (short) epoch, isCommit, 3, (short) version);
    }

    @Test
    void recordsTakeEffectAtTheEndAndCompleteAtTheHighWatermark() {
        List<Errors> written = it.addInTransaction(7, 0, "a");
        it.addInTransaction(8, 0, "b");
        assertThat(written).isEmpty();
        assertThat(it.states()).containsExactly(List.of(), List.of("7~a", "8~b"));
        it.replicate();
        assertThat(written).containsExactly(Errors.NONE);

        List<Errors> committed = it.end(end(7, 0, true, 1));
        List<Errors> aborted = it.end(end(8, 0, false, 1));
        assertThat(committed).isEmpty();
        assertThat(it.states()).containsExactly(List.of("7~a", "8~b"), List.of("a"));
        it.replicate();
        assertThat(List.of(committed, aborted)).containsOnly(List.of(Errors.NONE));
        assertThat(it.states()).containsExactly(List.of("a"), List.of("a"));
    }

    @Test
    void theNextLeaderLoadsTheSameState() {
        for (long seed = 0; seed < 20; seed++) {
            SeededRandomness random = new SeededRandomness(seed);
            CoordinatorFixture each = new CoordinatorFixture();
            each.assign(CoordinatorFixture.SELF, 1, 2);
            for (int i = 0; i < 40; i++) {
                int producer = random.nextInt(4);
                int version = 1 + producer % 2;
                // From version 2 on the marker has a later epoch than the records before it.
                int epoch = version == 1 ? 0 : i;
                if (random.oneIn(3))
                    each.end(end(producer, epoch, random.oneIn(2), version));
                else if (random.oneIn(4))
                    each.add("plain" + i);
                else
                    each.addInTransaction(producer, epoch, "word" + i);
            }
            List<String> newest = each.states().getLast();
            assertThat(newest).as("seed %d", seed).anyMatch(word -> word.contains("~"))
                    .anyMatch(word -> word.startsWith("word"));

            each.replicate();
            each.assign(CoordinatorFixture.SELF, 1, 2);
            assertThat(each.currentMachine().events).as("seed %d", seed)
                    .containsExactly("began with " + newest);
        }
    }

    @Test
    void recordsAndMarkersOfAnEndedEpochAreRefused() {
        it.addInTransaction(7, 0, "a");
        it.end(end(7, 1, true, 2));
        assertThat(it.addInTransaction(7, 0, "late")).containsExactly(Errors.INVALID_PRODUCER_EPOCH);
        it.addInTransaction(7, 1, "b");
        assertThat(it.end(end(7, 1, true, 2))).as("the last transaction's end again")
                .containsExactly(Errors.INVALID_PRODUCER_EPOCH);
        assertThat(it.states().getLast()).containsExactly("a", "7~b");
    }

    @Test
    void anEarlierTransactionCoordinatorIsFenced() {
        it.addInTransaction(7, 0, "a");
        it.end(new TransactionEnd(7, (short) 0, true, 3, (short) 1));
        it.addInTransaction(7, 0, "b");
        assertThat(it.end(new TransactionEnd(7, (short) 0, false, 2, (short) 1)))
                .containsExactly(Errors.TRANSACTION_COORDINATOR_FENCED);
        assertThat(it.states().getLast()).containsExactly("a", "7~b");
    }

    @Test
    void aMarkerNeedsAServingCoordinator() {
        it.assign(CoordinatorFixture.SELF, 1);
        assertThat(it.end(end(7, 0, true, 1))).as("too few are in sync")
                .containsExactly(Errors.COORDINATOR_NOT_AVAILABLE);
        it.assign(CoordinatorFixture.SELF, 1, 2);
        List<Errors> waits = it.end(end(7, 0, true, 1));
        it.assign(CoordinatorFixture.OTHER, 1, 2);
        assertThat(waits).containsExactly(Errors.NOT_COORDINATOR);
        assertThat(it.end(end(7, 0, true, 1))).containsExactly(Errors.NOT_COORDINATOR);
        it.assign(CoordinatorFixture.SELF, 1, 2);
        assertThat(it.end(end(7, 0, true, 1))).containsExactly(Errors.COORDINATOR_LOAD_IN_PROGRESS);
    }
}
