package io.tidemark.controller.active;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.port.Shard;
import io.tidemark.controller.decision.Sweep;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs a sweep at regular intervals while this controller is active. Owned by the controller's shard. */
public final class PeriodicSweep implements ControllerActivationListener {
    private final Shard shard;
    private final QuorumController controller;
    private final long intervalMs;
    private final Supplier<@Nullable Sweep> sweeps;
    private Shard.@Nullable Timer next;

    /** @param sweeps creates the next sweep; returns null if there is nothing to do this time */
    public PeriodicSweep(Shard shard, QuorumController controller, long intervalMs,
            Supplier<@Nullable Sweep> sweeps) {
        this.shard = shard;
        this.controller = controller;
        this.intervalMs = intervalMs;
        this.sweeps = sweeps;
    }

    @Override
    public void onActive(int epoch, ClusterImage image) {
        schedule();
    }

    @Override
    public void onInactive(int epoch) {
        if (next != null)
            next.cancel();
        next = null;
    }

    private void schedule() {
        next = shard.schedule(intervalMs, this::sweep);
    }

    /** The interval until the next sweep begins when this one has ended. */
    private void sweep() {
        next = null;
        Sweep sweep = sweeps.get();
        if (sweep == null) {
            schedule();
            return;
        }
        controller.start(sweep, Set.of(), _ -> {
            if (controller.isActive())
                schedule();
        });
    }
}
