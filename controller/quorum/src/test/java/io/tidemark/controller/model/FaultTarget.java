package io.tidemark.controller.model;

import io.tidemark.sim.SimulatedClock;
import io.tidemark.sim.SimulatedHost;
import io.tidemark.sim.SimulatedProcess;
import org.jspecify.annotations.Nullable;

/** A node into which faults are injected. It keeps its persistent state when its process ends. */
interface FaultTarget {
    SimulatedHost host();

    /** Starts a process; only while there is none. */
    void start();

    /** Kills its process; does nothing without one. */
    void kill();

    /** Stops its process cleanly, or transfers its leadership; does nothing without one. */
    void stop();

    /** Returns its process, paused or not; null if there is none. */
    @Nullable
    SimulatedProcess process();

    /** The clock of its machine. */
    SimulatedClock clock();

    default boolean isUp() {
        return process() != null;
    }

    /** Pauses its process; does nothing without one. */
    default void pause() {
        SimulatedProcess process = process();
        if (process != null)
            process.pause();
    }

    /** Resumes a paused process. */
    default void resume() {
        SimulatedProcess process = process();
        if (process != null)
            process.resume();
    }
}
