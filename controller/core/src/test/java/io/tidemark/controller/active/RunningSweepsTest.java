package io.tidemark.controller.active;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.NoOp;
import io.tidemark.common.task.Outcome;
import io.tidemark.common.task.Outcome.Answered;
import io.tidemark.common.task.Outcome.NotDone;
import io.tidemark.controller.decision.ControllerResult;
import io.tidemark.controller.decision.DecisionContext;
import io.tidemark.controller.decision.StepSize;
import io.tidemark.controller.decision.Sweep;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Sweeps of many steps, between commands. */
class RunningSweepsTest {
    private static final MetadataRecord NO_OP = Events.record()
            .setNoOp(NoOp.getDefaultInstance()).build();

    /** Takes a number of steps with one record each; with {@code pauses} every second step has none. */
    private static final class Steps implements Sweep {
        private final List<Set<Integer>> leaving = new ArrayList<>();
        private final int steps;
        private final boolean pauses;
        private int taken;

        Steps(int steps, boolean pauses) {
            this.steps = steps;
            this.pauses = pauses;
        }

        @Override
        public List<MetadataRecord> step(ClusterImage image, DecisionContext context) {
            taken++;
            leaving.add(context.leaving());
            return pauses && taken % 2 == 0 ? List.of() : List.of(NO_OP);
        }

        @Override
        public boolean isDone() {
            return taken == steps;
        }

        @Override
        public String toString() {
            return "a sweep of " + steps + " steps";
        }
    }

    private static final ControllerLimits SMALL = new ControllerLimits(8, 10_000, 100, 100, 1_000, 2, 2, 2,
            1_000, StepSize.DEFAULT);

    private final ControllerFixture fixture = new ControllerFixture(SMALL);

    private List<Outcome<ClusterImage>> start(Sweep sweep, Integer... leaving) {
        List<Outcome<ClusterImage>> ends = new ArrayList<>();
        fixture.shard.execute(() -> fixture.controller.start(sweep, Set.of(leaving), ends::add));
        fixture.settle();
        return ends;
    }

    private void commitAll() {
        fixture.quorum.commitAll();
        fixture.settle();
    }

    @Test
    void eachStepIsABatchAndTheEndIsTheLastOneCommitted() {
        fixture.activate(1);
        Steps sweep = new Steps(3, false);
        List<Outcome<ClusterImage>> ends = start(sweep);
        commitAll();
        assertThat(ends).isEmpty();
        commitAll();

        assertThat(ends).containsExactly(new Answered<>(fixture.committed()));
        assertThat(fixture.quorum.log()).hasSize(4);
    }

    @Test
    void aSweepWithoutRecordsInItsLastStepEndsWhenThePreviousStepIsCommitted() {
        fixture.activate(1);
        List<Outcome<ClusterImage>> ends = start(new Steps(2, true));
        assertThat(ends).isEmpty();
        commitAll();

        assertThat(ends).containsExactly(new Answered<>(fixture.committed()));
    }

    @Test
    void stepsThatFindNothingWriteNothing() {
        fixture.activate(1);
        Steps sweep = new Steps(3, true);
        start(sweep);

        assertThat(sweep.taken).isEqualTo(3);
        assertThat(fixture.inFlight()).hasSize(2);
    }

    @Test
    void fewBatchesOfSweepsAreInFlightSoThatACommandDoesNotWaitForMany() {
        fixture.activate(1);
        start(new Steps(100, false));
        start(new Steps(100, false));
        assertThat(fixture.inFlight()).hasSize(SMALL.sweepBatches());

        List<Outcome<String>> command = fixture.submit("done", _ -> NO_OP);
        assertThat(fixture.inFlight()).hasSize(SMALL.sweepBatches() + 1);
        commitAll();
        assertThat(command).hasSize(1);
    }

    @Test
    void sweepsTakeTheirStepsInTurn() {
        fixture.activate(1);
        Steps one = new Steps(10, false);
        Steps other = new Steps(10, false);
        start(one);
        start(other);
        for (int i = 0; i < 3; i++)
            commitAll();

        assertThat(one.taken + other.taken).isEqualTo(8);
        assertThat(one.taken).isBetween(3, 5);
    }

    @Test
    void aCrowdOfCommandsDoesNotKeepASweepFromGoingOn() {
        fixture.activate(1);
        Steps sweep = new Steps(1_000, false);
        List<Outcome<String>> outcomes = new ArrayList<>();
        for (int i = 0; i < 100; i++)
            fixture.shard.execute(() -> fixture.controller.submit(
                    (_, _) -> new ControllerResult<>(List.of(NO_OP), "done"), outcomes::add));
        start(sweep);
        while (outcomes.size() < 50)
            commitAll();

        assertThat(sweep.taken).isGreaterThan(10);
    }

    @Test
    void brokersThatASweepTakesFromGetNothingNewUntilItsLastStep() {
        fixture.activate(1);
        Steps one = new Steps(2, false);
        start(one, 7);
        List<Set<Integer>> seen = new ArrayList<>();
        commitAll();
        start(new Steps(10, false), 8, 9);
        fixture.submit((_, context) -> {
            seen.add(context.leaving());
            return ControllerResult.withoutRecords("seen");
        });

        assertThat(one.leaving).containsOnly(Set.of(7));
        assertThat(seen).containsExactly(Set.of(8, 9));
    }

    @Test
    void aSweepEndsWithLeadership() {
        fixture.activate(1);
        Steps sweep = new Steps(10, false);
        List<Outcome<ClusterImage>> ends = start(sweep);
        fixture.quorum.commitAll();
        fixture.quorum.leaderStops();
        fixture.settle();
        fixture.activate(2);

        assertThat(ends).containsExactly(QuorumController.deposed());
        assertThat(sweep.taken).isBetween(2, 4);
        assertThat(fixture.inFlight()).isEmpty();
    }

    @Test
    void theEndOfASweepThatIsInFlightIsUnknownAfterLeadership() {
        fixture.activate(1);
        List<Outcome<ClusterImage>> ends = start(new Steps(1, false));
        fixture.quorum.fail(0);
        fixture.settle();

        assertThat(ends).containsExactly(QuorumController.deposed());
    }

    @Test
    void aCancelledSweepTakesNoFurtherStepAndRunsNoCallback() {
        fixture.activate(1);
        Steps sweep = new Steps(10, false);
        List<Outcome<ClusterImage>> ends = start(sweep, 7);

        assertThat(fixture.shard.call(() -> fixture.controller.cancel(sweep))).isTrue();
        assertThat(fixture.shard.call(() -> fixture.controller.cancel(sweep))).isFalse();
        commitAll();
        assertThat(sweep.taken).isEqualTo(2);
        assertThat(ends).isEmpty();
    }

    @Test
    void aSweepThatContradictsTheImageEndsAndCommandsGoOn() {
        fixture.activate(1);
        List<Outcome<ClusterImage>> ends = start(new Sweep() {
            @Override
            public List<MetadataRecord> step(ClusterImage image, DecisionContext context) {
                return List.of(Events.fenced(1, 1));
            }

            @Override
            public boolean isDone() {
                return false;
            }
        });
        List<Outcome<String>> command = fixture.submit("done", _ -> NO_OP);
        commitAll();

        assertThat(ends.getFirst()).isInstanceOf(NotDone.class);
        assertThat(ends).hasSize(1);
        assertThat(command.getFirst()).isInstanceOf(Answered.class);
    }

    @Test
    void sweepsBeyondTheirBoundAndOnAStandbyAreNotBegun() {
        assertThat(start(new Steps(1, false))).containsExactly(QuorumController.notActive());
        fixture.activate(1);
        start(new Steps(100, false));
        start(new Steps(100, false));

        assertThat(start(new Steps(1, false))).singleElement()
                .satisfies(ControllerFixture::requireOverloaded);
    }
}
