package io.tidemark.broker.console.moves;

import io.tidemark.broker.console.web.Formats;
import io.tidemark.broker.console.web.Href;
import io.tidemark.broker.console.web.MenuItem;
import io.tidemark.broker.console.web.PageResult;
import io.tidemark.broker.console.web.PageResult.FullPage;
import io.tidemark.broker.console.web.PageResult.SeeOther;
import io.tidemark.broker.console.web.Paged;
import io.tidemark.broker.console.web.Routes;
import io.tidemark.broker.console.web.View;
import io.tidemark.broker.console.web.Visit;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.plan.CopyStatus;
import io.tidemark.common.admin.plan.OngoingReassignments;
import io.tidemark.common.admin.plan.PlannedMove;
import io.tidemark.common.admin.plan.Reassignments;
import io.tidemark.common.status.BalancePart;
import io.tidemark.common.status.NodeStatusRequest;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/** Shows and cancels the moves of partitions. */
public final class ReassignmentPages {
    public record ReassignmentList(Paged<PlannedMove> moves, CopyStatus status,
            String automaticBalance) implements View {}

    public record CancelMovesForm(String topic, List<TopicPartition> partitions) implements View {}

    private ReassignmentPages() {}

    public static void addTo(Routes routes) {
        routes.page("reassignments", ReassignmentPages::list);
        routes.page("reassignments-cancel", visit -> new FullPage(MenuItem.REASSIGNMENTS, "Cancel moves",
                new CancelMovesForm(visit.require("topic"), moving(visit))));
        routes.action("reassignments-cancel", ReassignmentPages::cancel);
        BalancePages.addTo(routes);
    }

    private static PageResult list(Visit visit) throws CommandException {
        OngoingReassignments ongoing = new OngoingReassignments(visit.cluster(), visit.clock());
        return new FullPage(MenuItem.REASSIGNMENTS, "Reassignments", new ReassignmentList(
                Paged.of(visit, ongoing.read()), ongoing.status(),
                visit.ownStatus(NodeStatusRequest.newBuilder().setIncludeCluster(true))
                        .get(BalancePart.class).getAutomaticBalance()));
    }

    private static List<TopicPartition> moving(Visit visit) throws CommandException {
        String topic = visit.require("topic");
        return new Reassignments(visit.cluster()).all().keySet().stream()
                .filter(each -> each.topic().equals(topic)).toList();
    }

    private static PageResult cancel(Visit visit) throws CommandException {
        Set<String> shown = Set.copyOf(visit.all("partition"));
        List<TopicPartition> partitions = moving(visit).stream()
                .filter(each -> shown.contains(Integer.toString(each.partition()))).toList();
        visit.requireConfirmation(visit.require("topic"));
        Reassignments reassignments = new Reassignments(visit.cluster());
        reassignments.cancel(partitions);
        String notice = "Cancelled the moves of " + Formats.count(partitions.size(), "partition");
        try {
            reassignments.releaseThrottle();
        } catch (CommandException e) {
            throw new CommandException(notice + ", but failed to remove the throttle: " + e.getMessage(), e);
        }
        return new SeeOther(Href.to("reassignments"), notice);
    }
}
