package io.tidemark.testing.system.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.ServerCluster;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartitionInfo;

/** Stops and starts the nodes of a cluster, one after the other, each once the others have what it leads. */
final class RestartedNodes implements AutoCloseable {
    static final int PATIENCE_S = 90;
    private static final int POLL_MS = 100;

    /** The way in which a node is stopped. */
    enum Ending {
        SIGTERM {
            @Override
            void end(ServerCluster cluster, int node) throws Exception {
                cluster.process(node).terminate();
            }
        },
        SIGKILL {
            @Override
            void end(ServerCluster cluster, int node) throws Exception {
                cluster.process(node).kill();
            }
        };

        abstract void end(ServerCluster cluster, int node) throws Exception;
    }

    private final ServerCluster cluster;
    private final Admin admin;

    RestartedNodes(ServerCluster cluster) {
        this.cluster = cluster;
        admin = Admin.create(Map.of(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, cluster.bootstrapServers(),
                AdminClientConfig.RECONNECT_BACKOFF_MAX_MS_CONFIG, 200));
    }

    Admin admin() {
        return admin;
    }

    /**
     * Restarts one node.
     *
     * @param topics whose replicas must be in sync before, and have other leaders before it starts again
     */
    void restart(int node, Ending ending, List<String> topics) throws Exception {
        awaitInSync(topics);
        ending.end(cluster, node);
        // Before that only the node's clients may have noticed its death.
        await("others lead what node " + node + " led", topics, partition -> partition.leader().id() != node);
        cluster.start(node);
    }

    /**
     * Waits until all replicas are in sync, and elects the preferred leaders, so that the next node to stop leads
     * partitions.
     */
    void awaitInSync(List<String> topics) throws Exception {
        await("all replicas are in sync", topics, partition -> partition.isr().size() == cluster.size());
        admin.electLeaders(ElectionType.PREFERRED, null).partitions().get(PATIENCE_S, TimeUnit.SECONDS);
    }

    private void await(String what, List<String> topics, Predicate<TopicPartitionInfo> condition)
            throws Exception {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_S);
        while (!holdsForAll(topics, condition)) {
            assertThat(System.nanoTime()).as("until " + what).isLessThan(end);
            Pause.ms(POLL_MS);
        }
    }

    private boolean holdsForAll(List<String> topics, Predicate<TopicPartitionInfo> condition)
            throws Exception {
        try {
            return admin.describeTopics(topics).allTopicNames().get(PATIENCE_S, TimeUnit.SECONDS).values()
                    .stream()
                    .flatMap(each -> each.partitions().stream())
                    .allMatch(each -> Optional.ofNullable(each.leader()).isPresent() && condition.test(each));
        } catch (ExecutionException notYet) {
            return false;
        }
    }

    @Override
    public void close() {
        admin.close();
    }
}
