package io.tidemark.testing.cluster;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Checks a topic that has a replica on each node: it is healthy if every node reports that all replicas are in sync and
 * that each node leads a partition, and all reports are equal. The report of a single node is not enough, since it may
 * be cut off and outdated.
 */
public final class TopicHealth {
    private static final int TIMEOUT_MS = 5_000;
    private static final short METADATA_VERSION = 12;
    private static final int POLL_MS = 100;

    private final ServerCluster cluster;
    private final String topic;

    public TopicHealth(ServerCluster cluster, String topic) {
        this.cluster = cluster;
        this.topic = topic;
    }

    /** Waits until the topic is healthy, and elects the preferred leaders meanwhile. */
    public void await(Admin admin, long patienceMs) throws Exception {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(patienceMs);
        while (!isHealthy()) {
            if (System.nanoTime() > end)
                throw new AssertionError("the cluster does not recover: " + views());
            try {
                admin.electLeaders(ElectionType.PREFERRED, null).partitions().get(TIMEOUT_MS,
                        TimeUnit.MILLISECONDS);
            } catch (ExecutionException | TimeoutException tryAgain) {
                // The contacted broker has not found the active controller yet.
            }
            Pause.ms(POLL_MS);
        }
    }

    private boolean isHealthy() {
        try {
            Set<List<MetadataResponsePartition>> views = views();
            return views.size() == 1 && isHealthy(views.iterator().next());
        } catch (IOException notThereYet) {
            return false;
        }
    }

    private boolean isHealthy(List<MetadataResponsePartition> partitions) {
        Set<Integer> leaders = new HashSet<>();
        for (MetadataResponsePartition each : partitions) {
            if (each.errorCode() != 0 || each.isrNodes().size() < cluster.size()
                    || !each.offlineReplicas().isEmpty())
                return false;
            leaders.add(each.leaderId());
        }
        return leaders.size() == cluster.size();
    }

    private Set<List<MetadataResponsePartition>> views() throws IOException {
        Set<List<MetadataResponsePartition>> views = new HashSet<>();
        for (int node : cluster.nodes())
            views.add(view(node));
        return views;
    }

    /** Returns the topic's partitions as one node reports them. */
    public List<MetadataResponsePartition> view(int node) throws IOException {
        try (RawKafkaClient client = new RawKafkaClient(cluster.clientAddress(node), TIMEOUT_MS)) {
            MetadataResponseData response = client.call(ApiKeys.METADATA, METADATA_VERSION,
                    new MetadataRequestData()
                            .setTopics(List.of(new MetadataRequestTopic().setName(topic))));
            return List.copyOf(response.topics().find(topic).partitions());
        }
    }
}
