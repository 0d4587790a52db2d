package io.tidemark.controller.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.controller.active.ControllerLimits;
import io.tidemark.controller.model.CommandOutcomes.CommandResult;
import io.tidemark.sim.Campaign;
import io.tidemark.sim.QuietLogging;
import io.tidemark.sim.Seeds;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Three active controllers on a quorum that fails, without brokers: checks the responses, the committed entries, and
 * the image of each controller.
 */
@Tag(Campaign.SIMULATIONS)
@ExtendWith(QuietLogging.class)
final class QuorumControllersModelTest {
    private static final int CHAOS_MS = 15_000;

    private final Map<CommandResult, Integer> answers = new EnumMap<>(CommandResult.class);
    private int epochs;
    private int notFollowed;
    private int sweepsDone;
    private int sweepsUnknown;

    @Test
    void successfulCommandsAreCommittedOnceAndRefusedOnesAreNot() {
        int seeds = Seeds.forEach(60, 5_000, this::run);
        System.err.println("active controllers: " + seeds + " seeds, " + epochs + " epochs, answers "
                + answers
                + ", " + notFollowed + " batches ignored, " + sweepsDone + " sweeps done, " + sweepsUnknown
                + " cut short");
        assertThat(answers.keySet()).containsExactly(CommandResult.values());
        if (seeds > 50)
            assertThat(List.of(epochs, notFollowed, sweepsDone, sweepsUnknown)).allMatch(each -> each > 50);
    }

    private void run(long seed) {
        ModelWorld world = new ModelWorld(seed, List.of(new RawLoad.CountersCount()));
        ControllerLimits controllerLimits = ModelWorld.bounds(world.randomness.fork("bounds"));
        List<ModelControllerNode> controllers = ModelWorld.CONTROLLERS.stream()
                .map(id -> new ModelControllerNode(world, id, controllerLimits))
                .toList();
        controllers.forEach(ModelControllerNode::start);
        RawLoad load = new RawLoad(world, controllers);
        FaultSchedule faults = new FaultSchedule(world.outside, world.randomness, world.network, controllers);
        load.begin();
        faults.begin();
        world.runForMs(CHAOS_MS);
        faults.end();
        world.quorum.endFaults();
        world.runUntil("one is active", () -> controllers.stream().anyMatch(ModelControllerNode::isActive),
                10_000);
        world.runForMs(1_000);
        load.end();
        world.runUntil("one is active, and all have its image",
                () -> controllers.stream().filter(ModelControllerNode::isActive).count() == 1
                        && haveSameImage(world, controllers),
                10_000);
        world.outcomes.requireAllInLog();
        count(world, load);
    }

    private void count(ModelWorld world, RawLoad load) {
        for (CommandResult each : CommandResult.values())
            answers.merge(each, world.outcomes.count(each), Integer::sum);
        epochs += world.history.newest().epoch();
        notFollowed += world.history.notFollowed();
        sweepsDone += load.sweepsDone();
        sweepsUnknown += load.sweepsUnknown();
    }

    private static boolean haveSameImage(ModelWorld world, List<ModelControllerNode> controllers) {
        return controllers.stream()
                .map(ModelControllerNode::incarnation)
                .allMatch(incarnation -> incarnation != null
                        && incarnation.shard.call(incarnation.controller::committed)
                                .equals(world.history.newest()));
    }
}
