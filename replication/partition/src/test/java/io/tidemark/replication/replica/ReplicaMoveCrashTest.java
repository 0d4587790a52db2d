package io.tidemark.replication.replica;

import static io.tidemark.replication.replica.MovableReplica.A;
import static io.tidemark.replication.replica.MovableReplica.B;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.log.LogConfig.Flushing;
import io.tidemark.sim.CrashKind;
import io.tidemark.sim.SimulatedCrash;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** After a crash at any point of a replica's move exactly one complete replica remains (KIP-113). */
class ReplicaMoveCrashTest {
    /** More disk operations than a move has, so that the last rounds do not crash. */
    private static final int MAX_OPERATIONS = 400;

    private int crashes;
    private int crashesAgain;
    private int inNewDirectory;
    private int restartedMoves;

    @ParameterizedTest
    @EnumSource
    void crashAtAnyOperationLeavesOneReplicaWithAllAcknowledgedRecords(CrashKind kind) {
        for (int operation = 1; operation <= MAX_OPERATIONS; operation++) {
            if (!crashIn(operation, kind))
                break;
        }
        assertThat(crashes).isBetween(60, MAX_OPERATIONS - 1);
        assertThat(crashesAgain).isGreaterThan(crashes / 4);
        assertThat(inNewDirectory).isPositive();
        assertThat(restartedMoves).isPositive();
    }

    /** Returns whether the process crashed during the move. */
    private boolean crashIn(int operation, CrashKind kind) {
        MovableReplica it = new MovableReplica(Flushing.ALWAYS).leading().with(8);
        it.bytesPerSecond = 2_000_000;
        it.it.disk.faults().crashInNext(operation, kind);
        try {
            it.moveTo(B);
            for (int i = 0; i < 4 && !it.it.disk.isCrashed(); i++) {
                it.write();
                it.it.passMs(300);
            }
            it.untilMoved();
        } catch (SimulatedCrash onTheShard) {
            // A crash on an I/O thread ends the process without an exception here.
        }
        boolean crashed = it.it.disk.isCrashed();
        if (crashed)
            crashes++;
        restart(it, 1 + operation % 23, kind);
        check(it, crashed);
        return crashed;
    }

    /** Every second restart crashes too, while it opens the logs or resumes the move. */
    private void restart(MovableReplica it, int operation, CrashKind kind) {
        try {
            it.restart(() -> {
                if (operation % 2 == 0)
                    it.it.disk.faults().crashInNext(operation, kind);
            });
            it.it.passMs(500);
        } catch (SimulatedCrash again) {
            // As above.
        }
        if (it.it.disk.isCrashed()) {
            crashesAgain++;
            it.restart();
        }
        it.it.disk.faults().heal();
    }

    private void check(MovableReplica it, boolean crashed) {
        it.hasAllThatWasAcknowledged();
        if (it.move() != null)
            restartedMoves++;
        else if (it.logDirectory().equals(B) && crashed)
            inNewDirectory++;
        it.with(2);
        it.untilMoved();
        it.hasAllThatWasAcknowledged();
        assertThat(it.directories()).containsExactly(it.logDirectory().resolve("t-0").toString());
        if (!crashed)
            assertThat(it.logDirectory()).isEqualTo(B);
        it.moveTo(it.logDirectory().equals(A) ? B : A);
        it.untilMoved();
        it.restart();
        it.hasAllThatWasAcknowledged();
    }

    @Test
    void replicaMovedBackAndForthIsInItsLastDirectory() {
        MovableReplica it = new MovableReplica().leading().with(3);
        for (int i = 0; i < 4; i++) {
            it.moveTo(i % 2 == 0 ? B : A);
            it.untilMoved();
            it.write();
            it.restart();
            assertThat(it.logDirectory()).isEqualTo(i % 2 == 0 ? B : A);
            it.hasAllThatWasAcknowledged();
        }
    }
}
