package io.tidemark.common.admin.health.read;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.groups.KnownGroup;
import io.tidemark.common.admin.groups.KnownGroup.Consumers;
import io.tidemark.common.admin.groups.KnownGroup.Share;
import io.tidemark.common.admin.groups.KnownGroup.Streams;
import io.tidemark.common.admin.groups.StreamsTopics;
import io.tidemark.common.admin.health.ApplicationDiagnosis;
import io.tidemark.common.admin.health.ClusterDiagnosis;
import io.tidemark.common.admin.health.GroupDiagnosis;
import io.tidemark.common.admin.health.HealthFinding;
import io.tidemark.common.admin.health.HealthyFacts;
import io.tidemark.common.admin.health.ObservedApplication;
import io.tidemark.common.admin.health.ObservedCluster;
import io.tidemark.common.admin.health.ObservedGroup;
import io.tidemark.common.admin.health.ObservedPartition;
import io.tidemark.common.admin.health.ObservedShareGroup;
import io.tidemark.common.admin.health.ShareGroupDiagnosis;
import io.tidemark.common.admin.health.Subject;
import io.tidemark.common.system.SystemClock;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.clients.admin.StreamsGroupMemberDescription;
import org.apache.kafka.common.GroupState;

/** Reads what an explanation needs, and selects the findings about its subject. */
public final class Explainer {
    private static final Pattern PARTITION = Pattern.compile("(.+)-(\\d{1,9})");
    private static final Pattern BROKER = Pattern.compile("\\d{1,9}");

    private final ClusterClient clusterClient;
    private final Consumer<String> progress;

    /** @param progress receives a line of text repeatedly while a group is being watched */
    public Explainer(ClusterClient clusterClient, Consumer<String> progress) {
        this.clusterClient = clusterClient;
        this.progress = progress;
    }

    public Explanation explain(Subject.Kind kind, String name) throws CommandException {
        return switch (kind) {
            case CLUSTER -> cluster();
            case BROKER -> broker(name);
            case TOPIC -> topic(name);
            case PARTITION -> partition(name);
            case GROUP -> group(name);
        };
    }

    private Explanation cluster() throws CommandException {
        ObservedCluster cluster = new ClusterReader(clusterClient).readAll();
        return new Explanation(ClusterDiagnosis.of(cluster).findings(), HealthyFacts.cluster(cluster));
    }

    private Explanation broker(String name) throws CommandException {
        if (!BROKER.matcher(name).matches())
            throw new CommandException(
                    "'" + name + "' is not a broker id; 'tidemark cluster status' lists them");
        int id = Integer.parseInt(name);
        ObservedCluster cluster = new ClusterReader(clusterClient).readAll();
        List<HealthFinding> findings = ClusterDiagnosis.of(cluster).findingsAbout(id);
        if (cluster.nodes().stream().noneMatch(each -> each.id() == id) && findings.isEmpty())
            throw new CommandException("There is no broker " + id + "; 'tidemark cluster status' lists them");
        return new Explanation(findings, HealthyFacts.broker(id, cluster));
    }

    private Explanation topic(String name) throws CommandException {
        ObservedCluster cluster = new ClusterReader(clusterClient).read(Set.of(name));
        requireTopic(name, cluster);
        return new Explanation(ClusterDiagnosis.of(cluster).partitionFindings(),
                HealthyFacts.topic(name, cluster));
    }

    private void requireTopic(String name, ObservedCluster cluster) throws CommandException {
        if (cluster.partitions().isEmpty())
            throw clusterClient.missingTopic(name);
    }

    private Explanation partition(String name) throws CommandException {
        Matcher parts = PARTITION.matcher(name);
        if (!parts.matches())
            throw new CommandException(
                    "'" + name + "' is not a partition; write topic and number as in 'orders-3'");
        String topic = parts.group(1);
        int number = Integer.parseInt(parts.group(2));
        ObservedCluster cluster = new ClusterReader(clusterClient).read(Set.of(topic));
        requireTopic(topic, cluster);
        ObservedPartition partition = cluster.partitions().stream().filter(each -> each.partition() == number)
                .findFirst().orElseThrow(() -> new CommandException("Topic '" + topic + "' has no partition "
                        + number + "; its last one is " + (cluster.partitions().size() - 1)));
        return new Explanation(ClusterDiagnosis.of(cluster.with(List.of(partition))).partitionFindings(),
                HealthyFacts.partition(partition, cluster));
    }

    private Explanation group(String name) throws CommandException {
        return switch (KnownGroup.read(clusterClient, name)) {
            case Share(var group) -> shareGroup(new ShareGroupReader(clusterClient).read(group));
            case Consumers _ -> explain(watch(name), List.of());
            case Streams _ -> explain(watch(name), application(name));
        };
    }

    private Explanation shareGroup(ObservedShareGroup group) throws CommandException {
        List<HealthFinding> findings = new ArrayList<>(outages(group.topics()));
        findings.addAll(ShareGroupDiagnosis.of(group));
        return new Explanation(findings, HealthyFacts.group(group));
    }

    private ObservedGroup watch(String name) throws CommandException {
        return new GroupReader(clusterClient, SystemClock.INSTANCE).read(name, progress);
    }

    /** Reads the application again, since a rebalance may be over by now. */
    private List<HealthFinding> application(String name) throws CommandException {
        return KnownGroup.read(clusterClient, name) instanceof Streams(var group)
                ? ApplicationDiagnosis.of(readApplication(clusterClient, group))
                : List.of();
    }

    /** @param application what is wrong with the application that the group runs */
    private Explanation explain(ObservedGroup group, List<HealthFinding> application)
            throws CommandException {
        List<HealthFinding> findings = new ArrayList<>(application);
        findings.addAll(outages(group.topics()));
        findings.addAll(GroupDiagnosis.of(group));
        return new Explanation(findings, HealthyFacts.group(group));
    }

    private List<HealthFinding> outages(Set<String> topics) throws CommandException {
        return topics.isEmpty() ? List.of()
                : ClusterDiagnosis.of(new ClusterReader(clusterClient).read(topics)).outages();
    }

    /** Reads the topics and tasks of a streams group. */
    private static ObservedApplication readApplication(ClusterClient clusterClient,
            StreamsGroupDescription group) throws CommandException {
        StreamsTopics topics = StreamsTopics.read(clusterClient, group, ClusterReader.RESPONSE_TIMEOUT_MS);
        Set<String> sources = new TreeSet<>(topics.missing());
        Set<String> internal = new TreeSet<>(topics.missing());
        Set<String> read = new TreeSet<>();
        group.subtopologies().forEach(each -> read.addAll(each.sourceTopics()));
        sources.retainAll(read);
        internal.removeAll(read);
        return new ObservedApplication(group.groupId(), !group.members().isEmpty(),
                group.groupState() != GroupState.NOT_READY, sources, internal,
                topics.tasksWithoutMember(group),
                group.members().stream().filter(each -> each.topologyEpoch() != group.topologyEpoch())
                        .map(StreamsGroupMemberDescription::memberId).toList());
    }
}
