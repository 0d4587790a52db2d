package io.tidemark.common.admin.reconcile;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.declared.DeclaredScope.NameKind;
import io.tidemark.common.admin.declared.DeclaredState;
import io.tidemark.common.admin.plan.ObservedLayout;
import io.tidemark.common.admin.plan.ReassignmentPlan;
import io.tidemark.common.admin.registry.RegistryClient;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * Makes the plans for a declared state.
 *
 * @param registry opened only if the state has schemas or a scope of subjects
 */
public record Reconciler(ClusterClient cluster, RegistrySource registry, ReplicaMover mover,
        DeclaredState state,
        PlanRules rules) {
    /** Returns the client of the schema registry, which its source closes. */
    @FunctionalInterface
    public interface RegistrySource {
        RegistryClient get() throws CommandException;
    }

    /** Carries out a reassignment, and waits for its end. */
    @FunctionalInterface
    public interface ReplicaMover {
        void move(ObservedLayout observed, ReassignmentPlan plan) throws CommandException;
    }

    /**
     * What the operator has chosen.
     *
     * @param prunes whether to remove what is in the scope and not declared
     * @param keepsLayout whether existing topics keep their replicas, and more partitions than are declared
     * @param clusterId the cluster that is meant, in place of those that the files name
     * @param passwordFolder has a file for each user whose entry names no password
     */
    public record PlanRules(boolean prunes, boolean keepsLayout, Optional<String> clusterId,
            Optional<Path> passwordFolder, Map<String, String> environment) {}

    /** What a plan is made for. */
    public enum Purpose {
        /** The caller may lack the passwords, and the rights to change anything. */
        REVIEW,
        /** A password that cannot be compared is set again. */
        APPLY
    }

    public StatePlan plan(Purpose purpose) throws CommandException {
        requireIntendedCluster();
        Planning planning = new Planning(cluster, state, rules, purpose);
        new TopicPlanner(planning, mover).plan();
        new UserPlanner(planning).plan();
        new AclPlanner(planning).plan();
        new QuotaPlanner(planning).plan();
        new GroupPlanner(planning).plan();
        if (!state.subjects().isEmpty() || state.scope().hasAny(NameKind.SUBJECTS))
            new SchemaPlanner(planning, registry.get()).plan();
        planning.plan().validate(purpose == Purpose.APPLY);
        return planning.plan();
    }

    private void requireIntendedCluster() throws CommandException {
        String id = cluster.clusterId();
        if (rules.clusterId().isEmpty())
            state.requireCluster(id);
        else if (!rules.clusterId().get().equals(id))
            throw new CommandException("This is the cluster " + id + ", not " + rules.clusterId().get());
        if (rules.prunes() && state.scope().isEmpty())
            throw new CommandException(
                    "--prune removes only within a scope, and the files name none; add one such as"
                            + " 'scope: {topics: billing.*}'");
        if (rules.prunes() && rules.clusterId().isEmpty() && state.clusters().isEmpty())
            throw new CommandException(
                    "--prune needs to know which cluster is meant; if it is this one, add 'cluster: " + id
                            + "' to a file");
    }
}
