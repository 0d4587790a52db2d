package io.tidemark.controller.node;

import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.SecurityKeys;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.port.Shard;
import io.tidemark.controller.active.ControllerActivationListener;
import io.tidemark.controller.active.QuorumController;
import io.tidemark.controller.decision.token.ExpiredTokensSweep;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Removes expired delegation tokens at regular intervals. Owned by the controller's shard. */
final class TokenExpiry implements ControllerActivationListener {
    private final Shard shard;
    private final QuorumController controller;
    private final long intervalMs;
    private Shard.@Nullable Timer next;

    TokenExpiry(Shard shard, NodeConfig config, QuorumController controller) {
        this.shard = shard;
        this.controller = controller;
        intervalMs = config.get(SecurityKeys.DELEGATION_TOKEN_EXPIRY_CHECK_INTERVAL_MS);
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
        if (controller.committed().access().tokens().isEmpty()) {
            schedule();
            return;
        }
        controller.start(new ExpiredTokensSweep(), Set.of(), _ -> {
            if (controller.isActive())
                schedule();
        });
    }
}
