package io.tidemark.controller.active;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.record.MetadataBatch;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.task.Outcome;
import io.tidemark.controller.decision.ControllerResult;
import io.tidemark.sim.FailingFaultHandler;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import org.apache.kafka.common.protocol.Errors;

/** A controller on a simulated shard, with a quorum that the test controls. */
public final class ControllerFixture {
    public static final int NODE_ID = 3001;
    public static final String CLUSTER_ID = "4L6g3nShT-eMCtK--X86sw";
    private static final long STEPS = 1_000_000;

    public final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    public final SimulatedShard shard = scheduler.shard("controller");
    public final ScriptedQuorum quorum = new ScriptedQuorum(shard);
    public final FailingFaultHandler faults = new FailingFaultHandler();
    public final NodeConfig config;
    public final QuorumController controller;

    public ControllerFixture() {
        this(ControllerLimits.DEFAULT);
    }

    public ControllerFixture(ControllerLimits controllerLimits, String... settings) {
        config = NodeConfigs.of("node.id=" + NODE_ID + "\n" + String.join("\n", settings));
        TreeMap<String, Integer> levels = new TreeMap<>();
        levels.put("metadata.version", 1);
        controller = new QuorumController(shard, scheduler.clock(), new SeededRandomness(1), config, quorum,
                faults, new ClusterFormation(CLUSTER_ID, levels, List.of()), controllerLimits);
        quorum.setListener(controller);
    }

    /** Runs all tasks that are due now. */
    public void settle() {
        scheduler.runForMs(0, STEPS);
    }

    public void runForMs(long ms) {
        scheduler.runForMs(ms, STEPS);
    }

    /** Makes the controller the active one of that term. */
    public void activate(int term) {
        quorum.leaderStarts(term);
        settle();
        quorum.commitAll();
        settle();
        assertThat(isActive()).isTrue();
    }

    public boolean isActive() {
        return shard.call(controller::isActive);
    }

    public ClusterImage committed() {
        return shard.call(controller::committed);
    }

    /** Submits a command and collects its outcomes. */
    public <R> List<Outcome<R>> submit(ControllerCommand<R> command) {
        List<Outcome<R>> outcomes = new ArrayList<>();
        shard.execute(() -> controller.submit(command, outcomes::add));
        settle();
        return outcomes;
    }

    /** Requires that a command or a sweep was declined for lack of room, and may be submitted again. */
    static void requireOverloaded(Outcome<?> outcome) {
        assertThat(outcome).isInstanceOfSatisfying(Outcome.NotDone.class, notDone -> {
            assertThat(notDone.error()).isEqualTo(Errors.REQUEST_TIMED_OUT);
            assertThat(notDone.isRetriable()).isTrue();
        });
    }

    /** Submits a command with one record. */
    public List<Outcome<String>> submit(String response, Function<ClusterImage, MetadataRecord> record) {
        return submit((image, _) -> new ControllerResult<>(List.of(record.apply(image)), response));
    }

    /** Returns the batches that are proposed and not committed. */
    public List<MetadataBatch> inFlight() {
        return quorum.proposals().stream().map(ScriptedQuorum.Proposal::batch).toList();
    }
}
