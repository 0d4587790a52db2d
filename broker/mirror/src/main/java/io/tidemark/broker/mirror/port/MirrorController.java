package io.tidemark.broker.mirror.port;

import io.tidemark.common.audit.AuditActor;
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

    /** Sends a change that a client has asked for, whom the audit trail names. */
    default void submitFor(AuditActor actor, String mirror, MirrorChange change,
            Consumer<MirrorResponse> done) {
        submit(mirror, change, done);
    }
}
