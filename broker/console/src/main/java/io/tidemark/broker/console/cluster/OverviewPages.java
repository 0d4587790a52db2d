package io.tidemark.broker.console.cluster;

import io.tidemark.broker.console.web.Href;
import io.tidemark.broker.console.web.MenuItem;
import io.tidemark.broker.console.web.PageResult;
import io.tidemark.broker.console.web.PageResult.FullPage;
import io.tidemark.broker.console.web.PageResult.PagePart;
import io.tidemark.broker.console.web.PageRight;
import io.tidemark.broker.console.web.Paged;
import io.tidemark.broker.console.web.Routes;
import io.tidemark.broker.console.web.View;
import io.tidemark.broker.console.web.Visit;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.health.ClusterDiagnosis;
import io.tidemark.common.admin.health.HealthFinding;
import io.tidemark.common.admin.health.ObservedCluster;
import io.tidemark.common.admin.health.ObservedQuorum;
import io.tidemark.common.admin.health.Subject;
import io.tidemark.common.admin.health.read.ClusterReader;
import io.tidemark.common.admin.health.read.Explainer;
import io.tidemark.common.admin.health.read.Explanation;
import io.tidemark.common.status.HistoryPart;
import io.tidemark.common.status.MetadataEvents;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.StatusParts;
import io.tidemark.common.status.TopicEvent;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** The cluster's health, its nodes, and its recent changes. */
public final class OverviewPages {
    private static final int MIN_DIAGNOSIS_INTERVAL_MS = 3_000;
    private static final int MAX_DIAGNOSIS_INTERVAL_MS = 30_000;
    /** An open page rests so many times as long as its diagnosis took, to spare a large cluster. */
    private static final int REST_FACTOR = 20;

    public record Overview(OwnView own, boolean hasChanged) implements View {}

    public record HealthVerdict(ObservedCluster cluster, ClusterDiagnosis diagnosis,
            List<HealthFinding> findings, int againInMs) implements View {}

    public record NodeList(ObservedCluster cluster, ClusterDiagnosis diagnosis) implements View {}

    public record ExplainedSubject(String title, Explanation explanation) implements View {}

    /** Events of the cluster have no topic here. */
    public record EventList(Paged<TopicEvent> events, long uptimeMs) implements View {}

    private OverviewPages() {}

    public static void addTo(Routes routes) {
        routes.page("overview", OverviewPages::overview);
        routes.page("overview-health", visit -> new PagePart(diagnose(visit)));
        routes.page("overview-traffic", visit -> new PagePart(TrafficCharts.read(visit)));
        routes.page("partitions",
                visit -> new FullPage(MenuItem.PARTITIONS, "Partitions", PartitionMap.read(visit)));
        routes.page("nodes", OverviewPages::nodes);
        routes.page("broker-configs",
                visit -> new FullPage(MenuItem.NODES, "Settings", BrokerConfigList.read(visit)));
        routes.page("explain", OverviewPages::explain);
        routes.page("changes", OverviewPages::changes);
    }

    private static PageResult overview(Visit visit) throws CommandException {
        // Each user arrives here first. The reloads of an open page have parameters, and show the refusal.
        if (visit.here().parameters().isEmpty() && visit.lacks(PageRight.CLUSTER_DESCRIBE))
            return new PageResult.SeeOther(Href.to(MenuItem.TOPICS.path()), "");
        OwnView own = OwnView.read(visit);
        return new FullPage(MenuItem.OVERVIEW, "Overview",
                new Overview(own, visit.flag("seen") && !visit.text("seen").equals(own.fingerprint())));
    }

    /** Reads the whole cluster, and says when an open page may do so again. */
    public static HealthVerdict diagnose(Visit visit) throws CommandException {
        long startMs = visit.clock().monotonicMs();
        ObservedCluster cluster = new ClusterReader(visit.cluster()).readAll();
        ClusterDiagnosis diagnosis = ClusterDiagnosis.of(cluster);
        // Without a quorum, the time has gone into waiting.
        long workMs = cluster.quorum() instanceof ObservedQuorum.Led ? visit.clock().monotonicMs() - startMs
                : 0;
        return new HealthVerdict(cluster, diagnosis, diagnosis.findings(),
                Math.clamp(REST_FACTOR * workMs, MIN_DIAGNOSIS_INTERVAL_MS,
                        MAX_DIAGNOSIS_INTERVAL_MS));
    }

    private static PageResult nodes(Visit visit) throws CommandException {
        ObservedCluster cluster = new ClusterReader(visit.cluster()).read(Set.of());
        return new FullPage(MenuItem.NODES, "Nodes", new NodeList(cluster, ClusterDiagnosis.of(cluster)));
    }

    private static PageResult explain(Visit visit) throws CommandException {
        Subject.Kind kind = Stream.of(Subject.Kind.values())
                .filter(each -> !visit.all(each.toString()).isEmpty()).findFirst()
                .orElse(Subject.Kind.CLUSTER);
        String name = visit.text(kind.toString());
        String title = "Explain " + kind + " " + name;
        return new FullPage(MenuItem.OVERVIEW, title, new ExplainedSubject(title,
                new Explainer(visit.cluster(), _ -> {}).explain(kind, name)));
    }

    private static PageResult changes(Visit visit) throws CommandException {
        StatusParts status = visit.ownStatus(NodeStatusRequest.newBuilder().setIncludeEvents(true));
        MetadataEvents all = status.get(HistoryPart.class).getEvents();
        String wanted = visit.text("q").strip().toLowerCase(Locale.ROOT);
        Stream<TopicEvent> ofCluster = all.getOfClusterList().stream().map(
                each -> TopicEvent.newBuilder().setAtMs(each.getAtMs()).setEvent(each.getEvent()).build());
        List<TopicEvent> events = Stream.concat(ofCluster, all.getOfTopicsList().stream())
                .filter(each -> (each.getTopic() + " " + each.getEvent()).toLowerCase(Locale.ROOT)
                        .contains(wanted))
                .sorted(Comparator.comparingLong(TopicEvent::getAtMs)).toList();
        return new FullPage(MenuItem.CHANGES, "Changes",
                new EventList(Paged.of(visit, events.reversed()), status.node().getUptimeMs()));
    }
}
