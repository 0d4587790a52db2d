package io.tidemark.broker.transaction.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.sim.LevelCost;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CommitPauseTest {
    private static final int MAX_MS = 1_000;

    private final TransactionCoordinatorFixture it = new TransactionCoordinatorFixture();
    private final CommitPause pause = it.commitPause();
    private int retried;

    @BeforeEach
    void deferACommit() {
        assertThat(pause.defers(() -> retried++)).isFalse();
        it.log.step(step -> pause.begin(1, MAX_MS, step));
        assertThat(pause.defers(() -> retried++)).isTrue();
    }

    private boolean resume(long id) {
        AtomicBoolean hasLasted = new AtomicBoolean();
        it.log.step(step -> hasLasted.set(pause.resume(id, step)));
        return hasLasted.get();
    }

    @Test
    void commitsWaitUntilTheHolderResumesThem() {
        assertThat(resume(2)).isFalse();
        assertThat(retried).isZero();

        assertThat(resume(1)).isTrue();
        assertThat(retried).isOne();
    }

    @Test
    void aPauseEndsInTimeThoughAnotherIsRequestedAndThenFailsBothCuts() {
        it.log.passMs(MAX_MS - 1);
        it.log.step(step -> pause.begin(2, MAX_MS, step));
        it.log.passMs(1);

        assertThat(retried).isOne();
        assertThat(List.of(resume(1), resume(2))).containsOnly(false);
    }

    @Test
    void tooManyCommitsEndThePause() {
        for (int i = 0; i < CommitPause.MAX_DEFERRED; i++)
            pause.defers(() -> retried++);

        assertThat(retried).isEqualTo(CommitPause.MAX_DEFERRED);
        assertThat(resume(1)).isFalse();
    }

    @Test
    void aCoordinatorThatEndsLeavesNoCommitWaiting() {
        it.log.end(Errors.NOT_COORDINATOR);

        assertThat(retried).isOne();
    }

    @LevelCost.Check
    void theCostOfADeferredCommitStaysLevel() {
        LevelCost.require(CommitPause.MAX_DEFERRED, _ -> pause.defers(() -> retried++));
    }
}
