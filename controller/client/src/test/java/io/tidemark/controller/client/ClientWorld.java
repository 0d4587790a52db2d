package io.tidemark.controller.client;

import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.controller.pull.AuthoritativeLog;
import io.tidemark.sim.FailingFaultHandler;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedProcess;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** A broker's process, controllers that share a log, and a network whose faults the test controls. */
abstract class ClientWorld {
    static final int BROKER = 11;
    static final int MAX_STEPS = 2_000_000;

    final SeededRandomness random;
    final SimulatedScheduler scheduler;
    final AuthoritativeLog log = new AuthoritativeLog();
    final Map<Integer, ScriptedController> controllers = new TreeMap<>();
    final FailingFaultHandler faults = new FailingFaultHandler();
    final List<ClusterDelta> deltas = new ArrayList<>();
    final SimulatedProcess process;
    final SimulatedShard shard;
    final LossyCalls calls;

    ClientWorld(long seed) {
        random = new SeededRandomness(seed);
        scheduler = new SimulatedScheduler(seed);
        process = scheduler.process("broker");
        shard = process.shard("broker");
        calls = new LossyCalls(shard, random.fork("network"));
    }

    /** Starts a controller's process with the log up to the given offset. */
    ScriptedController start(int id, long endOffset) {
        ScriptedController controller = new ScriptedController(scheduler, id, log);
        if (endOffset > AuthoritativeLog.FIRST_OFFSET)
            controller.startAt(endOffset);
        controllers.put(id, controller);
        calls.serve(id, controller.shard, controller);
        return controller;
    }

    void kill(int id) {
        controller(id).process.kill();
        calls.removeServer(id);
    }

    ScriptedController controller(int id) {
        return Objects.requireNonNull(controllers.get(id));
    }

    /** Makes a controller active; the previous one steps down, and the others report the new one. */
    void lead(int id) {
        for (ScriptedController each : controllers.values()) {
            if (each.id != id && each.isActive)
                each.deactivate(ScriptedController.noActiveController());
        }
        takeOver(id);
        for (ScriptedController each : controllers.values()) {
            if (each.id != id)
                each.setReportedActive(ScriptedController.activeController(id, log.image().epoch()));
        }
    }

    /** Makes a controller active while the others still report the previous one. */
    void takeOver(int id) {
        controller(id).catchUp(log.endOffset());
        controller(id).activate();
    }

    void runForMs(long ms) {
        scheduler.runForMs(ms, MAX_STEPS);
    }

    long nowMs() {
        return scheduler.clock().elapsedMs();
    }
}
