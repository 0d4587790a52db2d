package io.tidemark.common.admin.cluster;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.status.CallPart;
import io.tidemark.common.status.HiddenReplicas;
import io.tidemark.common.status.HiddenTopicCounts;
import io.tidemark.common.status.HiddenTopicsRequest;
import io.tidemark.common.status.NodeCall;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.StatusParts;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.acl.AclOperation;

/**
 * The topics that the client may not describe. Kafka's requests leave them out without notice, so whatever adds up or
 * plans for all topics must take them into account. Brokers count them only for a client with Describe on the cluster.
 */
public record HiddenTopics(HiddenTopicCounts counts) {
    public static final HiddenTopics NONE = new HiddenTopics(HiddenTopicCounts.getDefaultInstance());

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** Returns a request for their counts, to which other questions can be added. */
    public static NodeStatusRequest.Builder request(boolean withInternal) {
        return NodeCall.COUNT_HIDDEN_TOPICS
                .request(HiddenTopicsRequest.newBuilder().setWithInternal(withInternal).build()).toBuilder();
    }

    /** Asks the running brokers in turn, until one responds. */
    public static HiddenTopics read(ClusterClient client, boolean withInternal) throws CommandException {
        return ask(client, withInternal).orElse(NONE);
    }

    /** As {@link #read}, but returns nothing unless a broker has really counted them. */
    public static Optional<HiddenTopics> readIfCounted(ClusterClient client, boolean withInternal)
            throws CommandException {
        Set<AclOperation> rights = client.await(client.admin()
                .describeCluster(new DescribeClusterOptions().includeAuthorizedOperations(true))
                .authorizedOperations());
        return rights != null && rights.contains(AclOperation.DESCRIBE) ? ask(client, withInternal)
                : Optional.empty();
    }

    private static Optional<HiddenTopics> ask(ClusterClient client, boolean withInternal)
            throws CommandException {
        for (Node broker : client.brokers()) {
            NodeStatusResult result = client.nodeStatusClient()
                    .ask(List.of(broker), request(withInternal).build(), TIMEOUT).get(broker);
            if (!(result instanceof NodeStatusResult.NotAnswered))
                return result instanceof NodeStatusResult.Answered answered
                        ? newestIn(List.of(answered.parts())) : Optional.empty();
        }
        return Optional.empty();
    }

    /** Returns the counts of the response with the newest metadata. */
    public static HiddenTopics in(Collection<StatusParts> responses) {
        return newestIn(responses).orElse(NONE);
    }

    private static Optional<HiddenTopics> newestIn(Collection<StatusParts> responses) {
        return responses.stream()
                .sorted(Comparator.comparingLong((StatusParts each) -> each.node().getMetadataOffset())
                        .reversed())
                .flatMap(each -> NodeCall.COUNT_HIDDEN_TOPICS.resultIn(each.get(CallPart.class)).stream())
                .findFirst().map(HiddenTopics::new);
    }

    public boolean isEmpty() {
        return counts.getTopics() == 0;
    }

    /** Returns what a broker has of them. */
    public HiddenReplicas on(int broker) {
        return counts.getBrokersList().stream().filter(each -> each.getBrokerId() == broker).findFirst()
                .orElse(HiddenReplicas.getDefaultInstance());
    }

    /** Returns a sentence with their number and their troubles; empty if there are none. */
    public Optional<String> notice() {
        if (isEmpty())
            return Optional.empty();
        return Optional.of("You may not describe %s with %s%s%s.".formatted(
                ConsoleText.count(counts.getTopics(), "topic"),
                ConsoleText.count(counts.getPartitions(), "partition"),
                part(counts.getLeaderless(), "without leader"),
                part(counts.getUnderReplicated(), "under-replicated")));
    }

    private static String part(int partitions, String condition) {
        return partitions == 0 ? "" : ", " + ConsoleText.number(partitions) + " " + condition;
    }

    /** Returns why no plan for the whole cluster can be made; empty if one can. */
    public Optional<String> objectionToPlan() {
        return isEmpty() ? Optional.empty()
                : Optional.of("A plan for all topics needs Describe on each, and you may not describe "
                        + ConsoleText.count(counts.getTopics(), "topic"));
    }
}
