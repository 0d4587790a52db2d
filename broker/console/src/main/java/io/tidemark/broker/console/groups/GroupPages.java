package io.tidemark.broker.console.groups;

import io.tidemark.broker.console.web.MenuItem;
import io.tidemark.broker.console.web.PageResult;
import io.tidemark.broker.console.web.PageResult.FullPage;
import io.tidemark.broker.console.web.Paged;
import io.tidemark.broker.console.web.Routes;
import io.tidemark.broker.console.web.View;
import io.tidemark.broker.console.web.Visit;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.BrokerAnswers;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.groups.ProgressReader;
import io.tidemark.common.admin.groups.TotalLag;
import io.tidemark.common.status.GroupsPart;
import io.tidemark.common.status.GroupsRequest;
import io.tidemark.common.status.NodeStatusRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.ListGroupsResult;

/** Lists all groups, or those of a topic. */
public final class GroupPages {
    private static final int LIST_TIMEOUT_MS = 5_000;
    private static final Map<String, ToLongFunction<GroupRow>> COLUMNS = Map.of( //
            "lag", row -> row.lag().lag(), //
            "behind", row -> row.lag().behindMs().orElse(-1L));

    public record GroupRow(GroupListing group, TotalLag lag) {}

    /** The topic is empty in the list of all groups. */
    public record GroupTable(String topic, Paged<GroupRow> groups,
            List<String> missing) implements View {}

    private GroupPages() {}

    public static void addTo(Routes routes) {
        routes.page("groups", visit -> new FullPage(MenuItem.GROUPS, "Groups",
                list(visit, "", _ -> true, new ArrayList<>())));
        routes.page("topic-groups", GroupPages::ofTopic);
        routes.page("group",
                visit -> new FullPage(MenuItem.GROUPS, visit.require("name"), GroupDetails.read(visit)));
        GroupChangePages.addTo(routes);
    }

    private static PageResult ofTopic(Visit visit) throws CommandException {
        String topic = visit.cluster().topic(visit.require("name")).name();
        BrokerAnswers<GroupsPart> answers = BrokerAnswers.ask(visit.cluster(),
                NodeStatusRequest.newBuilder().setGroups(GroupsRequest.newBuilder().setReadersOf(topic)),
                GroupsPart.class, GroupsPart::hasGroups);
        Set<String> readers = answers.byBroker().values().stream()
                .flatMap(each -> each.getGroups().getReadersList().stream()).collect(Collectors.toSet());
        return new FullPage(MenuItem.TOPICS, topic, list(visit, topic, readers::contains, answers.missing()));
    }

    private static GroupTable list(Visit visit, String topic, Predicate<String> isWanted,
            List<String> missing) throws CommandException {
        ClusterClient cluster = visit.cluster();
        ListGroupsResult listed = cluster.admin()
                .listGroups(new ListGroupsOptions().timeoutMs(LIST_TIMEOUT_MS));
        cluster.await(listed.errors())
                .forEach(each -> missing.add("Some groups are missing: " + each.getMessage()));
        List<GroupListing> groups = Paged.filter(visit,
                cluster.await(listed.valid()).stream().filter(each -> isWanted.test(each.groupId())).toList(),
                GroupListing::groupId);
        ProgressReader progress = new ProgressReader(cluster, visit.clock(),
                each -> topic.isEmpty() || topic.equals(each));
        return new GroupTable(topic, Paged.sorted(visit, groups, some -> rows(progress, some), COLUMNS),
                missing);
    }

    private static List<GroupRow> rows(ProgressReader progress, List<GroupListing> groups)
            throws CommandException {
        Map<String, TotalLag> lags = progress.totals(groups);
        return groups.stream()
                .map(each -> new GroupRow(each, Objects.requireNonNull(lags.get(each.groupId()))))
                .toList();
    }
}
