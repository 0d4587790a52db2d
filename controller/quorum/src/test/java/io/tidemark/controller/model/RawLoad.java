package io.tidemark.controller.model;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.ConfigEntry;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.task.Outcome;
import io.tidemark.controller.decision.ControllerResult;
import io.tidemark.controller.decision.DecisionContext;
import io.tidemark.controller.decision.Sweep;
import io.tidemark.controller.model.CommandOutcomes.CommandResult;
import io.tidemark.sim.SeededRandomness;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Submits the simplest commands to controllers directly: each sets a config to a value that identifies the command. One
 * key is a counter, whose next value is one more than that in the image of the decision; a sweep counts its own steps.
 */
final class RawLoad {
    static final String COUNTER = "counter";
    private static final String NOTE = "note";
    private static final String SWEEP = "sweep-";
    private static final int MAX_SWEEP_STEPS = 30;

    /** The counters never skip a number. */
    static final class CountersCount implements Invariant {
        @Override
        public void check(ReplayedEntry replayedEntry) {
            for (MetadataRecord record : replayedEntry.records()) {
                for (ConfigEntry entry : record.getConfigChanged().getEntriesList()) {
                    if (!entry.getKey().equals(NOTE))
                        ReplayedEntry.require(
                                Integer.parseInt(
                                        entry.getValue()) == value(replayedEntry.before(), entry.getKey())
                                                + 1,
                                "%s came to %s after %d", entry.getKey(), entry.getValue(),
                                value(replayedEntry.before(), entry.getKey()));
                }
            }
        }
    }

    /** Increments a key of its own, for a number of steps. */
    private static final class CountingSweep implements Sweep {
        private final String key;
        private final int steps;
        private int taken;

        CountingSweep(String key, int steps) {
            this.key = key;
            this.steps = steps;
        }

        @Override
        public List<MetadataRecord> step(ClusterImage image, DecisionContext context) {
            taken++;
            ReplayedEntry.require(value(image, key) == taken - 1, "%s is at %d before its step %d", key,
                    value(image, key), taken);
            return List.of(set(key, Integer.toString(taken)));
        }

        @Override
        public boolean isDone() {
            return taken == steps;
        }

        @Override
        public String toString() {
            return key;
        }
    }

    private final ModelWorld world;
    private final List<ModelControllerNode> controllers;
    private final SeededRandomness randomness;
    private final Map<Long, CommandEffect> pending = new LinkedHashMap<>();
    private long numbers;
    private int sweepsDone;
    private int sweepsUnknown;
    private boolean over;

    RawLoad(ModelWorld world, List<ModelControllerNode> controllers) {
        this.world = world;
        this.controllers = controllers;
        this.randomness = world.randomness.fork("load");
    }

    void begin() {
        world.outside.schedule(randomness.nextInt(60), () -> {
            if (!over) {
                int burst = randomness.oneIn(10) ? 30 : 1;
                for (int i = 0; i < burst; i++)
                    submitOne();
                begin();
            }
        });
    }

    /** Ends the load, and records the outcome of all pending commands as unknown. */
    void end() {
        over = true;
        pending.values().forEach(effect -> world.outcomes.add(effect, CommandResult.UNKNOWN));
    }

    int sweepsDone() {
        return sweepsDone;
    }

    int sweepsUnknown() {
        return sweepsUnknown;
    }

    /** Submits one command, usually to the active controller. */
    void submitOne() {
        ModelControllerNode chosen = controllers.stream()
                .filter(each -> each.isActive() && !randomness.oneIn(10))
                .findFirst()
                .orElseGet(() -> controllers.get(randomness.nextInt(controllers.size())));
        ModelControllerNode.Incarnation incarnation = chosen.incarnation();
        if (incarnation == null)
            return;
        switch (randomness.nextInt(8)) {
            case 0 -> incarnation.shard.execute(() -> count(incarnation));
            case 1 -> incarnation.shard.execute(() -> query(incarnation));
            case 2 -> incarnation.shard.execute(() -> sweep(incarnation));
            default -> incarnation.shard.execute(() -> note(incarnation));
        }
    }

    private void note(ModelControllerNode.Incarnation incarnation) {
        long number = numbers++;
        CommandEffect effect = new CommandEffect.ConfigSet("", NOTE, Long.toString(number));
        pending.put(number, effect);
        incarnation.controller.submit(
                (_, _) -> new ControllerResult<>(List.of(set(NOTE, Long.toString(number))), number),
                outcome -> answered(number, effect, outcome));
    }

    private void answered(long number, CommandEffect effect, Outcome<Long> outcome) {
        ReplayedEntry.require(pending.remove(number, effect), "%s is answered twice", effect);
        world.outcomes.add(effect, switch (outcome) {
            case Outcome.Answered<Long>(Long response) -> done(effect, response == number);
            case Outcome.NotDone<Long> _ -> CommandResult.FAILED;
            case Outcome.Unknown<Long> _ -> CommandResult.UNKNOWN;
        });
    }

    private static CommandResult done(CommandEffect effect, boolean isItsOwn) {
        ReplayedEntry.require(isItsOwn, "%s got the answer of another one", effect);
        return CommandResult.DONE;
    }

    private void count(ModelControllerNode.Incarnation incarnation) {
        incarnation.controller.submit((image, _) -> {
            int next = value(image, COUNTER) + 1;
            return new ControllerResult<>(List.of(set(COUNTER, Integer.toString(next))), next);
        }, this::requireCommitted);
    }

    /** A query without records: the response may contain only committed values. */
    private void query(ModelControllerNode.Incarnation incarnation) {
        incarnation.controller.submit((image, _) -> ControllerResult.withoutRecords(value(image, COUNTER)),
                this::requireCommitted);
    }

    private void requireCommitted(Outcome<Integer> outcome) {
        if (outcome instanceof Outcome.Answered<Integer>(Integer counted))
            ReplayedEntry.require(value(world.history.newest(), COUNTER) >= counted,
                    "somebody was told of %d before %s",
                    counted, world.history.newest());
    }

    private void sweep(ModelControllerNode.Incarnation incarnation) {
        int steps = 1 + randomness.nextInt(MAX_SWEEP_STEPS);
        CountingSweep sweep = new CountingSweep(SWEEP + numbers++, steps);
        incarnation.controller.start(sweep, Set.of(), outcome -> {
            if (outcome instanceof Outcome.Answered<ClusterImage>(ClusterImage image)) {
                sweepsDone++;
                ReplayedEntry.require(value(image, sweep.key) == steps, "%s is done at %d of %d", sweep.key,
                        value(image, sweep.key), steps);
                ReplayedEntry.require(value(world.history.newest(), sweep.key) == steps,
                        "%s is done before it is",
                        sweep.key);
            } else if (outcome instanceof Outcome.Unknown<ClusterImage>)
                sweepsUnknown++;
        });
    }

    private static MetadataRecord set(String key, String value) {
        return Events.config(ConfigResourceType.CLUSTER_DEFAULT, "", Map.of(key, value));
    }

    private static int value(ClusterImage image, String key) {
        String value = image.configs().of(ConfigResource.CLUSTER_DEFAULT).value(key);
        return value == null ? 0 : Integer.parseInt(value);
    }
}
