package io.tidemark.cli.reassign;

import io.tidemark.cli.reassign.PlanExecution.PlanView;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.DeletedTopicsClient;
import io.tidemark.common.admin.plan.ObservedLayout;
import io.tidemark.common.admin.plan.PlanGoal;
import io.tidemark.common.admin.plan.ReassignmentPlan;
import io.tidemark.common.admin.plan.ReplicaLayout;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.PolicyViolationException;

/**
 * Cordons brokers, and then moves their replicas away. The plan is made twice: before the cordon, so that an impossible
 * drain changes nothing, and after it, to include the partitions that were created meanwhile.
 */
public final class BrokerDrain {
    /** Makes the plan for a layout. */
    @FunctionalInterface
    public interface DrainPlanner {
        ShownPlan plan(ObservedLayout observed) throws CommandException;
    }

    /** A plan with its description. */
    public record ShownPlan(ReassignmentPlan plan, PlanView view) {
        public static ShownPlan of(ReplicaLayout layout, PlanGoal goal) throws CommandException {
            ReassignmentPlan plan = goal.plan(layout);
            return new ShownPlan(plan, new PlanReport(layout, plan));
        }
    }

    private final ClusterClient client;
    private final PlanExecution execution;
    private final Cordons cordons;
    private final List<Integer> newlyCordoned = new ArrayList<>();

    public BrokerDrain(ClusterClient client, PlanExecution execution) {
        this.client = client;
        this.execution = execution;
        cordons = new Cordons(client);
    }

    /**
     * Returns the same as {@link PlanExecution#run}.
     *
     * @param mayCordon false for a command that is to change nothing
     */
    public boolean run(ObservedLayout before, Set<Integer> drained, boolean mayCordon, DrainPlanner planner)
            throws CommandException {
        before.requireAllReplicas(drained);
        execution.noteAvoided(before, drained);
        ShownPlan first = planner.plan(before);
        try {
            for (int id : drained) {
                if (mayCordon)
                    cordon(before, id);
            }
            ObservedLayout observed = newlyCordoned.isEmpty() ? before : ObservedLayout.read(client);
            ShownPlan last = newlyCordoned.isEmpty() ? first : planner.plan(observed);
            boolean isDone = execution.run(observed, last.plan(), last.view());
            if (isDone && !drained.isEmpty())
                noteDeletedTopics(drained);
            List<Integer> keeping = drained.stream().filter(id -> observed.hiddenReplicas(id) > 0).toList();
            keeping.forEach(id -> execution
                    .note("Broker " + id + " keeps the replicas of topics that you may not describe"));
            return isDone && keeping.isEmpty();
        } catch (CommandException e) {
            if (!execution.hasStarted())
                newlyCordoned.forEach(this::undo);
            throw e;
        }
    }

    /** Called after the moves, during which further topics may have been deleted. */
    private void noteDeletedTopics(Set<Integer> drained) {
        try {
            DeletedTopicsClient.withoutBrokers(client, drained).warning().ifPresent(execution::note);
        } catch (CommandException e) {
            execution.note(
                    e.getMessage() + "; check 'tidemark brokers can-remove' before you remove a broker");
        }
    }

    /** A drain also works without a cordon, which takes another right. */
    private void cordon(ObservedLayout observed, int id) throws CommandException {
        if (observed.layout().broker(id) == null || observed.placements().get(id).getCordoned())
            return;
        String warning = "Broker " + id + " is not cordoned, and may get new partitions: ";
        if (!observed.placements().isSupported()) {
            execution.note(warning + "not all brokers report their cordons");
            return;
        }
        newlyCordoned.add(id);
        try {
            cordons.cordon(id);
        } catch (CommandException e) {
            if (!(e.getCause() instanceof AuthorizationException
                    || e.getCause() instanceof PolicyViolationException))
                throw e;
            newlyCordoned.removeLast();
            execution.note(warning + e.getMessage());
        }
    }

    private void undo(int id) {
        try {
            cordons.uncordon(id);
        } catch (CommandException e) {
            execution.note("Broker %d may still be cordoned (%s); run 'tidemark brokers uncordon %d'"
                    .formatted(id, e.getMessage(), id));
        }
    }
}
