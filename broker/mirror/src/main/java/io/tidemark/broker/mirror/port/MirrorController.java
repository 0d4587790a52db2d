package io.tidemark.broker.mirror.port;

import io.tidemark.common.mirror.MirrorChange;
import io.tidemark.common.mirror.MirrorResponse;
import java.util.function.Consumer;

/** Sends changes of mirrors to the active controller. Safe on any thread. */
public interface MirrorController {
    /**
     * Sends a change.
     *
     * @param done called once, on any thread; with an error code also if the outcome is unknown
     */
    void submit(String mirror, MirrorChange change, Consumer<MirrorResponse> done);
}
