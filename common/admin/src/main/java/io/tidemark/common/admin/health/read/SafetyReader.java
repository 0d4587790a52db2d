package io.tidemark.common.admin.health.read;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.PollingPause;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.DeletedTopicsClient;
import io.tidemark.common.admin.health.NodeSafety;
import io.tidemark.common.admin.health.ObservedCluster;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.apache.kafka.clients.admin.DescribeMetadataQuorumOptions;
import org.apache.kafka.clients.admin.QuorumInfo;

/** Reads a cluster together with the evidence that its state is current. */
public final class SafetyReader {
    private static final long POLL_MS = 200;

    /** How often the quorum is described again until all voters have responded to the active controller. */
    private static final int MAX_POLLS = 10;

    private final ClusterClient client;

    public SafetyReader(ClusterClient client) {
        this.client = client;
    }

    /** Deleted topics are checked last, when all brokers are known to have current metadata. */
    public List<String> againstRemoving(Set<Integer> ids) throws CommandException {
        List<String> reasons = withoutPartitions().againstRemoving(ids);
        return reasons.isEmpty()
                ? DeletedTopicsClient.withoutBrokers(client, ids).objection().stream().toList()
                : reasons;
    }

    private NodeSafety withoutPartitions() throws CommandException {
        long committedOffset = quorum().highWatermark();
        // Gives the brokers time to apply what was just committed.
        PollingPause.ofMillis(POLL_MS);
        return new NodeSafety(new ClusterReader(client).read(Set.of()), committedOffset, Set.of());
    }

    public NodeSafety withPartitionsOf(int broker) throws CommandException {
        QuorumInfo start = quorum();
        Set<Integer> voters = currentVoters(start);
        return new NodeSafety(withMinima(new ClusterReader(client).readAll(), broker), start.highWatermark(),
                voters);
    }

    /** Adds {@code min.insync.replicas} of a broker's topics, of which the status of a large cluster has only some. */
    private ObservedCluster withMinima(ObservedCluster cluster, int broker) {
        Map<String, Integer> minima = new HashMap<>(cluster.minInsyncReplicas());
        TopicReader topics = new TopicReader(client, new ArrayList<>());
        cluster.partitions().stream()
                .filter(each -> each.replicas().contains(broker)
                        && !cluster.minInsyncReplicas().containsKey(each.topic()))
                .gather(Gatherers.windowFixed(TopicReader.MAX_CONFIGS)).map(topics::minInsyncReplicas)
                .forEach(minima::putAll);
        return new ObservedCluster(cluster.clusterId(), cluster.nodes(), cluster.quorum(),
                cluster.partitions(), minima, cluster.features(), cluster.letters(), cluster.unread());
    }

    private Set<Integer> currentVoters(QuorumInfo start) throws CommandException {
        // By the clock of the active controller, whose own last contact is the time of its response.
        long startMs = start.voters().stream().mapToLong(each -> each.lastFetchTimestamp().orElse(0)).max()
                .orElse(0);
        Set<Integer> current = Set.of();
        for (int i = 0; i < MAX_POLLS && current.size() < start.voters().size(); i++) {
            PollingPause.ofMillis(POLL_MS);
            QuorumInfo now = quorum();
            if (now.leaderEpoch() != start.leaderEpoch())
                throw new CommandException("The active controller has just changed");
            current = now.voters().stream()
                    .filter(each -> each.lastFetchTimestamp().orElse(0) > startMs
                            && each.logEndOffset() >= start.highWatermark())
                    .map(QuorumInfo.ReplicaState::replicaId).collect(Collectors.toSet());
        }
        return current;
    }

    private QuorumInfo quorum() throws CommandException {
        return client.await(client.admin()
                .describeMetadataQuorum(
                        new DescribeMetadataQuorumOptions().timeoutMs(ClusterReader.RESPONSE_TIMEOUT_MS))
                .quorumInfo());
    }
}
