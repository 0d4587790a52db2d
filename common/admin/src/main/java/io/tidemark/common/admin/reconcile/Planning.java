package io.tidemark.common.admin.reconcile;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.access.Caller;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.declared.DeclaredScope.NameKind;
import io.tidemark.common.admin.declared.DeclaredState;
import io.tidemark.common.admin.reconcile.Difference.ResourceName;
import io.tidemark.common.admin.reconcile.Reconciler.PlanRules;
import io.tidemark.common.admin.reconcile.Reconciler.Purpose;
import org.jspecify.annotations.Nullable;

/** What the planners of one plan share. */
final class Planning {
    private final ClusterClient cluster;
    private final DeclaredState state;
    private final PlanRules rules;
    private final Purpose purpose;
    private final StatePlan plan = new StatePlan();

    /** Each takes a connection, so it is asked for only when needed. */
    private @Nullable Caller caller;
    private @Nullable Boolean isTidemark;

    Planning(ClusterClient cluster, DeclaredState state, PlanRules rules, Purpose purpose) {
        this.cluster = cluster;
        this.state = state;
        this.rules = rules;
        this.purpose = purpose;
    }

    ClusterClient cluster() {
        return cluster;
    }

    DeclaredState state() {
        return state;
    }

    PlanRules rules() {
        return rules;
    }

    StatePlan plan() {
        return plan;
    }

    boolean isForApply() {
        return purpose == Purpose.APPLY;
    }

    Caller caller() throws CommandException {
        if (caller == null)
            caller = Caller.of(cluster);
        return caller;
    }

    boolean isTidemark() throws CommandException {
        if (isTidemark == null)
            isTidemark = cluster.isTidemark();
        return isTidemark;
    }

    boolean isInScope(NameKind kind, String name) {
        return state.scope().contains(kind, name);
    }

    /**
     * Decides whether something that the files lack is removed, and lists it as kept otherwise. Every removal passes
     * here.
     *
     * @param part the setting or the like; empty for the whole resource
     */
    boolean prunes(ResourceName resource, String part, boolean isInScope) {
        if (isInScope && rules.prunes())
            return true;
        plan.keep(resource, (part.isEmpty() ? "" : part + "; ")
                + (isInScope ? "not removed without --prune" : "it is outside the scope"));
        return false;
    }
}
