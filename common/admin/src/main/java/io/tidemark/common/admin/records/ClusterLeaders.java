package io.tidemark.common.admin.records;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.PollingPause;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.NodeStatusResult;
import io.tidemark.common.admin.cluster.NodeStatusResult.Answered;
import io.tidemark.common.admin.cluster.NodeStatusResult.NotAnswered;
import io.tidemark.common.admin.cluster.TopicPartitions;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.ScanRequest;
import io.tidemark.common.status.ScanResponse;
import io.tidemark.common.status.SearchPart;
import io.tidemark.common.system.SystemClock;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/** The leaders of a running cluster, which take the steps of a search as a part of NodeStatus. */
public record ClusterLeaders(ClusterClient cluster) implements SearchLeaders {
    private static final Duration STEP_TIMEOUT = Duration.ofSeconds(10);

    @Override
    public Map<Integer, Node> find(String topic, Uuid topicId) throws CommandException {
        TopicDescription description = cluster.topic(topic, AclOperation.READ);
        if (!description.topicId().equals(topicId))
            throw new CommandException("The topic has been created again since the search began");
        return of(description);
    }

    static Map<Integer, Node> of(TopicDescription topic) {
        Map<Integer, Node> leaders = new HashMap<>();
        topic.partitions().stream().filter(TopicPartitions::hasLeader)
                .forEach(each -> leaders.put(each.partition(), each.leader()));
        return leaders;
    }

    @Override
    public Map<Node, ScanResponse> scan(Map<Node, ScanRequest> requests) throws CommandException {
        Map<Node, NodeStatusRequest> wrapped = new HashMap<>();
        requests.forEach(
                (leader, scan) -> wrapped.put(leader, NodeStatusRequest.newBuilder().setScan(scan).build()));
        Map<Node, ScanResponse> responses = new HashMap<>();
        for (var each : cluster.nodeStatusClient().ask(wrapped, STEP_TIMEOUT).entrySet())
            responses.put(each.getKey(), responseOf(each.getKey(), each.getValue()));
        return responses;
    }

    private static ScanResponse responseOf(Node leader, NodeStatusResult result) throws CommandException {
        SearchPart part = result.part(SearchPart.class);
        return switch (result) {
            case Answered _ when part.hasScan() -> part.getScan();
            case NotAnswered silence -> ScanResponse.newBuilder()
                    .setDelay("broker " + leader.id() + " leads it, but " + silence.detail()).build();
            default -> throw new CommandException("Broker " + leader.id()
                    + " cannot search: it is not Tidemark; use 'tidemark consume'",
                    new UnsupportedVersionException("no scan in NodeStatus"));
        };
    }

    @Override
    public void pause(long millis) throws CommandException {
        PollingPause.ofMillis(millis);
    }

    @Override
    public long monotonicMs() {
        return SystemClock.INSTANCE.monotonicMs();
    }
}
