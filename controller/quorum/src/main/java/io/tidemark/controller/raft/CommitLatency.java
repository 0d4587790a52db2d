package io.tidemark.controller.raft;

import io.tidemark.common.metrics.OwnedCounter;
import io.tidemark.common.port.Clock;

/** How long proposals of this node take until they are committed. Counted by the thread of JRaft's state machine. */
final class CommitLatency {
    private final Clock clock;
    private final OwnedCounter commits = new OwnedCounter();
    private final OwnedCounter nanos = new OwnedCounter();

    CommitLatency(Clock clock) {
        this.clock = clock;
    }

    /** Returns the time by the clock with which latencies are measured. Callable on any thread. */
    long nowNanos() {
        return clock.monotonicNanos();
    }

    /** Counts a committed proposal. */
    void committed(long proposedNanos) {
        commits.increment();
        nanos.add(nowNanos() - proposedNanos);
    }

    long commits() {
        return commits.get();
    }

    long nanos() {
        return nanos.get();
    }
}
