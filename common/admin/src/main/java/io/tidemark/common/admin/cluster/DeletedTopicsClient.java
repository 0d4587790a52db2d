package io.tidemark.common.admin.cluster;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.metadata.record.UuidValue;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.status.DeletedTopicDescription;
import io.tidemark.common.status.DeletedTopicsPart;
import io.tidemark.common.status.DeletedTopicsRequest;
import io.tidemark.common.status.DeletedTopicsResponse;
import io.tidemark.common.status.NodeStatusRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.jspecify.annotations.Nullable;

/** Lists, undeletes and purges deleted topics, through the first broker that responds. Owned by one thread. */
public final class DeletedTopicsClient {
    private static final Duration LIST_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration CHANGE_TIMEOUT = Duration.ofSeconds(15);

    private final ClusterClient cluster;
    private final Node broker;
    private final DeletedTopicsResponse listed;

    private DeletedTopicsClient(ClusterClient cluster, Node broker, DeletedTopicsResponse listed) {
        this.cluster = cluster;
        this.broker = broker;
        this.listed = listed;
    }

    /** Reads the deleted topics. Apache Kafka has none. */
    public static DeletedTopicsClient open(ClusterClient cluster) throws CommandException {
        return open(cluster, Set.of());
    }

    /** Reads what the removal of some brokers would mean for the deleted topics. */
    public static KeptReplicaLoss withoutBrokers(ClusterClient cluster, Set<Integer> leaving)
            throws CommandException {
        return new KeptReplicaLoss(leaving, open(cluster, leaving).listed);
    }

    private static DeletedTopicsClient open(ClusterClient cluster, Set<Integer> leaving)
            throws CommandException {
        String problem = "none is running";
        for (Node each : cluster.brokers()) {
            NodeStatusResult result = ask(cluster, each,
                    DeletedTopicsRequest.newBuilder().setList(true).addAllLeavingBrokers(leaving),
                    LIST_TIMEOUT);
            DeletedTopicsResponse listed = result.part(DeletedTopicsPart.class).getDeletedTopics();
            problem = result instanceof NodeStatusResult.NotAnswered silent ? silent.detail()
                    : listed.getError();
            if (problem.isEmpty())
                return new DeletedTopicsClient(cluster, each, listed);
        }
        throw new CommandException(
                "No broker has listed the deleted topics: " + ConsoleText.sanitize(problem));
    }

    /** Purges a command's own topic after its deletion. If that fails, the cluster purges it in time. */
    public static void purgeIfKept(ClusterClient cluster, String uniqueName) {
        try {
            DeletedTopicsClient client = open(cluster);
            for (DeletedTopicSummary each : client.named(uniqueName))
                client.purge(each.topic(), each.id());
        } catch (CommandException _) {
            // The topic is deleted, which is all that the command has promised.
        }
    }

    private static NodeStatusResult ask(ClusterClient cluster, Node broker,
            DeletedTopicsRequest.Builder request,
            Duration timeout) throws CommandException {
        return Objects.requireNonNull(cluster.nodeStatusClient()
                .ask(List.of(broker), NodeStatusRequest.newBuilder().setDeletedTopics(request).build(),
                        timeout)
                .get(broker));
    }

    /** How long a topic of this name is kept after its deletion; 0 if it is not. */
    private long retentionMs(String topic) {
        return Topic.isInternal(topic) ? 0 : listed.getRetentionMs();
    }

    /** The topics that the user may describe, the oldest deletion first. */
    public List<DeletedTopicSummary> all() {
        return summaries(Map.of());
    }

    /** The same with their sizes, for which all brokers are asked. */
    public List<DeletedTopicSummary> allWithSizes() throws CommandException {
        if (listed.getTopicsCount() == 0)
            return List.of();
        Map<UuidValue, Map<Integer, Long>> sizes = new HashMap<>();
        BrokerAnswers.ask(cluster, NodeStatusRequest.newBuilder()
                .setDeletedTopics(DeletedTopicsRequest.newBuilder().setList(true)),
                DeletedTopicsPart.class, DeletedTopicsPart::hasDeletedTopics)
                .byBroker().forEach((id, answer) -> answer.getDeletedTopics().getTopicsList().stream()
                        .filter(DeletedTopicDescription::hasLocalBytes)
                        .forEach(each -> sizes.computeIfAbsent(each.getTopicId(), _ -> new HashMap<>())
                                .put(id, each.getLocalBytes())));
        return summaries(sizes);
    }

    private List<DeletedTopicSummary> summaries(Map<UuidValue, Map<Integer, Long>> sizes) {
        return listed.getTopicsList().stream()
                .map(each -> DeletedTopicSummary.of(each, listed.getRetentionMs(),
                        sizes.getOrDefault(each.getTopicId(), Map.of())))
                .toList();
    }

    public List<DeletedTopicSummary> named(String name) {
        return all().stream().filter(each -> each.topic().equals(name)).toList();
    }

    /** Returns the one deleted topic with this name, and with this id if there is one. */
    public DeletedTopicSummary find(String name, @Nullable String id) throws CommandException {
        List<DeletedTopicSummary> found = named(name).stream()
                .filter(each -> id == null || each.id().equals(id)).toList();
        if (found.size() == 1)
            return found.getFirst();
        if (!found.isEmpty())
            throw new CommandException(found.size() + " deleted topics have the name '" + name
                    + "': choose one with --id; 'tidemark topics list --deleted' shows them");
        throw new CommandException("There is no deleted topic '" + name + "'"
                + (id == null ? "" : " with id " + id)
                + MissingTopic.nearest(name, all().stream().map(DeletedTopicSummary::topic).toList())
                        .map(MissingTopic::question).orElse("")
                + (listed.getRetentionMs() > 0
                        ? "; 'tidemark topics list --deleted' shows those that are kept"
                        : ": a cluster keeps them from level 4 of metadata.version on, for deleted.topic.retention.ms"));
    }

    /** Undeletes a topic under a name, and returns a sentence for each thing that is left to do. */
    public List<String> undelete(String name, String id, String newName, boolean validateOnly)
            throws CommandException {
        DeletedTopicsRequest.Builder request = about(name, id).setUndeleteAs(newName);
        int leaderless = change(request.setValidateOnly(validateOnly)).getLeaderlessPartitions();
        List<String> advice = new ArrayList<>();
        if (leaderless > 0)
            advice.add("No running replica of " + ConsoleText.count(leaderless, "partition")
                    + " is known to have all records; 'tidemark cluster status' shows what their election waits for");
        listed.getTopicsList().stream().filter(each -> each.getTopicId().equals(request.getTopicId()))
                .flatMap(each -> each.getDrainedBrokersList().stream())
                .forEach(each -> advice.add("It has replicas on broker " + each
                        + ", which is cordoned or unregistered; 'tidemark brokers drain " + each
                        + "' moves them"));
        return advice;
    }

    public void purge(String name, String id) throws CommandException {
        change(about(name, id).setPurgeBecause(""));
    }

    /** Purges a topic that was just deleted, unless the cluster has not kept it. */
    public void purgeDeleted(TopicDescription topic) throws CommandException {
        String id = topic.topicId().toString();
        try {
            // The controller decides what is kept, and its file may have another retention than this broker's.
            if (retentionMs(topic.name()) > 0 || all().stream().anyMatch(each -> each.id().equals(id)))
                purge(topic.name(), id);
        } catch (CommandException e) {
            throw new CommandException(
                    "Deleted '" + topic.name() + "', but failed to purge it; check 'tidemark topics list"
                            + " --deleted'. " + e.getMessage(),
                    e);
        }
    }

    private static DeletedTopicsRequest.Builder about(String name, String id) throws CommandException {
        try {
            return DeletedTopicsRequest.newBuilder().setTopic(name)
                    .setTopicId(UuidValues.of(Uuid.fromString(id)));
        } catch (IllegalArgumentException e) {
            throw new CommandException("'" + id + "' is not the id of a topic", e);
        }
    }

    private DeletedTopicsResponse change(DeletedTopicsRequest.Builder request) throws CommandException {
        DeletedTopicsPart part = ask(cluster, broker, request, CHANGE_TIMEOUT).part(DeletedTopicsPart.class);
        if (!part.hasDeletedTopics())
            throw new CommandException(
                    "Broker " + broker.id() + " did not respond, so it is unknown whether the change was"
                            + " made: check 'tidemark topics list --deleted'");
        DeletedTopicsResponse response = part.getDeletedTopics();
        if (!response.getError().isEmpty())
            throw new CommandException(ConsoleText.sanitize(response.getError()));
        return response;
    }
}
