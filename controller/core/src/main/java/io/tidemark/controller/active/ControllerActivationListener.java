package io.tidemark.controller.active;

import io.tidemark.common.metadata.image.ClusterImage;

/**
 * Is called when this node becomes the active controller and when it stops being it. Runs on the controller's shard;
 * may submit commands and start sweeps.
 */
public interface ControllerActivationListener {
    /**
     * This node is the active controller from now on.
     *
     * @param epoch the controller epoch, larger than any before
     * @param image all that was committed before
     */
    void onActive(int epoch, ClusterImage image);

    /**
     * This node is no longer the active controller. The callbacks of its pending commands and sweeps run after this.
     *
     * @param epoch the controller epoch that ended
     */
    void onInactive(int epoch);
}
