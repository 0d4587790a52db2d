package io.tidemark.broker.console.groups;

import io.tidemark.broker.console.web.Paged;
import io.tidemark.broker.console.web.View;
import io.tidemark.broker.console.web.Visit;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.BrokerAnswers;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.groups.ProgressReader;
import io.tidemark.common.admin.groups.ReadPosition;
import io.tidemark.common.admin.groups.RecordsInFlight;
import io.tidemark.common.admin.groups.TotalLag;
import io.tidemark.common.status.GroupRebalanceEvent;
import io.tidemark.common.status.GroupsPart;
import io.tidemark.common.status.GroupsRequest;
import io.tidemark.common.status.NodeStatusRequest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** One group, with its largest lags and its latest rebalances first. */
public record GroupDetails(String name, GroupRoster membership, TotalLag lag, LagTrend trend,
        Paged<ReadPosition> positions, RecordsInFlight inFlight, List<GroupRebalanceEvent> rebalances,
        List<String> missing) implements View {
    static GroupDetails read(Visit visit) throws CommandException {
        String name = visit.require("name");
        ClusterClient cluster = visit.cluster();
        GroupRoster membership = GroupRoster.read(cluster, name);
        List<ReadPosition> positions = new ArrayList<>(new ProgressReader(cluster, visit.clock())
                .positions(name, membership.isShareGroup(), membership.heldPartitions()));
        // Rows that fit on one page stay in their places.
        if (positions.size() > Paged.ROWS)
            positions.sort(Comparator.comparingLong(each -> -each.lag().orElse(Long.MAX_VALUE)));
        BrokerAnswers<GroupsPart> answers = BrokerAnswers.ask(cluster,
                NodeStatusRequest.newBuilder().setGroups(GroupsRequest.newBuilder().setRebalancesOf(name)),
                GroupsPart.class, GroupsPart::hasGroups);
        TotalLag lag = TotalLag.of(positions);
        return new GroupDetails(name, membership, lag,
                LagTrend.parse(visit.text("trend")).plus(visit.clock().wallMs(), lag),
                Paged.of(visit, positions),
                membership.isShareGroup() ? RecordsInFlight.read(cluster, name)
                        : new RecordsInFlight(Map.of(), null),
                answers.byBroker().values().stream()
                        .flatMap(each -> each.getGroups().getRebalancesList().reversed().stream()).toList(),
                answers.missing());
    }
}
