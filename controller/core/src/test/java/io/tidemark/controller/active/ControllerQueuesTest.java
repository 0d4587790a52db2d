package io.tidemark.controller.active;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.NoOp;
import io.tidemark.common.metadata.record.RequestReceipt;
import io.tidemark.controller.decision.ControllerResult;
import io.tidemark.controller.decision.DecisionContext;
import io.tidemark.controller.decision.Sweep;
import io.tidemark.sim.LevelCost;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;

/** The active controller's queues fill up while its quorum commits nothing. */
class ControllerQueuesTest {
    private static final ControllerLimits LIMITS = ControllerLimits.DEFAULT;
    private static final List<MetadataRecord> NO_OP = List
            .of(MetadataRecord.newBuilder().setNoOp(NoOp.getDefaultInstance()).build());

    private static final class EndlessSweep implements Sweep {
        @Override
        public List<MetadataRecord> step(ClusterImage image, DecisionContext context) {
            return NO_OP;
        }

        @Override
        public boolean isDone() {
            return false;
        }
    }

    private final ControllerFixture fixture = new ControllerFixture();

    @BeforeEach
    void activate() {
        fixture.activate(1);
    }

    @LevelCost.Check
    void theCostOfACommandStaysLevelBehindOthersInFlight() {
        LevelCost.require(LIMITS.inFlightBatches(), this::submitOnce);
        assertThat(fixture.inFlight()).hasSize(LIMITS.inFlightBatches());
    }

    @LevelCost.Check
    void theCostOfACommandStaysLevelBehindWaitingResponses() {
        submitOnce(0);
        LevelCost.require(LIMITS.deferredResponses(),
                _ -> fixture.submit((_, _) -> ControllerResult.withoutRecords("read")));
    }

    @LevelCost.Check
    void theCostOfACommandStaysLevelInAFullQueue() {
        for (int i = 0; i < LIMITS.inFlightBatches(); i++)
            submitOnce(-1 - i);
        LevelCost.require(LIMITS.queuedCommands(), this::submitOnce);
        ControllerFixture.requireOverloaded(fixture.submit("refused", _ -> NO_OP.getFirst()).getFirst());
    }

    @LevelCost.Check
    void theCostOfASweepStaysLevel() {
        LevelCost.require(LIMITS.sweeps(), i -> {
            Sweep cancelled = new EndlessSweep();
            fixture.shard.run(() -> {
                fixture.controller.start(cancelled, Set.of(i % 3), _ -> {});
                fixture.controller.cancel(cancelled);
                fixture.controller.start(new EndlessSweep(), Set.of(i % 3), _ -> {});
            });
            fixture.settle();
        });
    }

    /** Looks for the receipt of an earlier attempt first, as each forwarded command does. */
    private void submitOnce(int requestId) {
        assertThat(fixture.shard.call(() -> fixture.controller.receipt(requestId))).isEmpty();
        fixture.submit((_, _) -> new ControllerResult<>(NO_OP, "done",
                RequestReceipt.newBuilder().setRequestId(requestId).build()));
    }
}
