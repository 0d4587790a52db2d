package io.tidemark.controller.audit;

import io.tidemark.common.audit.AuditActor;
import io.tidemark.common.audit.AuditEntry;
import io.tidemark.common.audit.AuditEntry.Kind;
import io.tidemark.common.audit.AuditResource;

/**
 * Who has asked for a decision, and by which request.
 *
 * @param isRepair whether the request may be needed to make the audit topic take writes again
 */
public record ChangeOrigin(AuditActor actor, String action, boolean isRepair) {
    /** The controller's own decisions. */
    public static final ChangeOrigin CONTROLLER = new ChangeOrigin(AuditActor.CLUSTER, "Controller", true);

    public boolean isClient() {
        return !actor.address().isEmpty();
    }

    AuditEntry change(AuditResource resource) {
        return AuditEntry.of(Kind.CHANGE, actor, action, resource);
    }
}
