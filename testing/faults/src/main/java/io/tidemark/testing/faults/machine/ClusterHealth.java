package io.tidemark.testing.faults.machine;

import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.RawKafkaClient;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.ReplicaState;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.DescribeQuorumRequest;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a cluster is healthy: every broker answers and reports the same, all brokers are there, and each partition
 * has a leader and all replicas in sync. One node's report is not enough, since it may be outdated.
 */
public final class ClusterHealth {
    /** How long a cluster may take until it is healthy again once all faults have ended. */
    public static final Duration RECOVERS_WITHIN = Duration.ofMinutes(2);

    private static final int POLL_MS = 100;
    private static final int TIMEOUT_MS = 5_000;

    private final Machines machines;

    public ClusterHealth(Machines machines) {
        this.machines = machines;
    }

    /** Waits until the cluster is healthy. Returns null, or what is still wrong after {@code patience}. */
    public @Nullable String await(Duration patience) throws InterruptedException {
        long end = System.nanoTime() + patience.toNanos();
        while (true) {
            String problem = problem();
            if (problem == null || System.nanoTime() > end)
                return problem;
            Pause.ms(POLL_MS);
        }
    }

    /** Waits until the other brokers can take writes with acks=all. Returns why they cannot after {@code patience}. */
    public Optional<String> awaitWritableWithout(List<Integer> lost, Duration patience)
            throws InterruptedException {
        long end = System.nanoTime() + patience.toNanos();
        Optional<String> problem = problemWithout(lost);
        while (problem.isPresent() && System.nanoTime() < end) {
            Pause.ms(POLL_MS);
            problem = problemWithout(lost);
        }
        return problem.map(each -> "after " + patience.toSeconds() + " s " + each);
    }

    private Optional<String> problemWithout(List<Integer> lost) {
        int broker = machines.layout().brokers().stream().filter(each -> !lost.contains(each)).findFirst()
                .orElseThrow();
        try {
            return ReportedCluster.read(machines.endpoint(), broker).writableWithout(lost);
        } catch (IOException e) {
            return Optional.of("node " + broker + " does not answer: " + e);
        }
    }

    private @Nullable String problem() {
        Set<ReportedCluster> views = new HashSet<>();
        List<Integer> brokers = machines.layout().brokers();
        for (int node : brokers) {
            try {
                ReportedCluster view = ReportedCluster.read(machines.endpoint(), node);
                String problem = view.problem(brokers.size());
                if (problem != null)
                    return problem;
                views.add(view);
            } catch (IOException notThere) {
                return "node " + node + " does not answer: " + notThere;
            }
        }
        if (views.size() > 1)
            return "the nodes report different metadata";
        return machines.layout().hasRacks() ? quorumProblem(brokers.getFirst()) : null;
    }

    /** A controller that is no broker does not appear in the metadata, but it must be back before the next one fails. */
    private @Nullable String quorumProblem(int broker) {
        try (RawKafkaClient client = machines.endpoint().connect(broker, TIMEOUT_MS)) {
            DescribeQuorumResponseData response = client.call(ApiKeys.DESCRIBE_QUORUM, (short) 0,
                    DescribeQuorumRequest.singletonRequest(Topic.CLUSTER_METADATA_TOPIC_PARTITION));
            List<Integer> upToDate = response.topics().stream().flatMap(topic -> topic.partitions().stream())
                    .flatMap(log -> log.currentVoters().stream()
                            .filter(voter -> voter.logEndOffset() >= log.highWatermark()))
                    .map(ReplicaState::replicaId).toList();
            return upToDate.containsAll(machines.layout().controllers()) ? null
                    : "of the controllers only " + upToDate + " are voters that have caught up";
        } catch (IOException notThere) {
            return "node " + broker + " does not describe the quorum: " + notThere;
        }
    }
}
