package io.tidemark.testing.bench.cloud;

import io.tidemark.testing.cluster.RawKafkaClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeMetadataQuorumOptions;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * The fsyncs of all nodes are slow, and the active controller's node is killed. It counts as replaced when a change of
 * a config has been committed, since a leader that is elected and deposed again is of no use.
 *
 * @param limit how long after the kill the case waits for the controller and the partitions' leaders
 */
record DeadControllerCase(int fsyncMs, Duration limit) implements CloudCase {
    private static final short VERSION = 1;
    private static final int REQUEST_TIMEOUT_MS = 10_000;

    @Override
    public String name() {
        return "election_" + fsyncMs + "ms";
    }

    @Override
    public void run(CloudCluster cluster, CloudTrial trial) throws Exception {
        cluster.start();
        trial.startWriters();
        int active = cluster.activeController();
        cluster.machines().setFsyncMs(fsyncMs);
        try {
            trial.begin();
            measure(cluster, trial, activeOr(active, cluster));
        } finally {
            cluster.machines().setFsyncMs(cluster.machines().profile().fsyncMs());
        }
        trial.end();
    }

    /** The slow fsyncs alone may have cost the quorum its leader. */
    private static int activeOr(int last, CloudCluster cluster) throws InterruptedException {
        try (Admin admin = cluster.admin()) {
            return admin
                    .describeMetadataQuorum(new DescribeMetadataQuorumOptions().timeoutMs(REQUEST_TIMEOUT_MS))
                    .quorumInfo().get().leaderId();
        } catch (ExecutionException noLeader) {
            return last;
        }
    }

    private void measure(CloudCluster cluster, CloudTrial trial, int dead) throws Exception {
        int survivor = CloudCluster.nodeAfter(dead);
        long killedNanos = System.nanoTime();
        trial.kill(dead);
        boolean isReplaced = CloudCluster.holdsWithin(limit,
                () -> altersConfig(cluster.servers().clientAddress(survivor), trial.liveTopics().getFirst()));
        trial.put("replaced_s", (System.nanoTime() - killedNanos) / 1e9);
        boolean isLed = CloudCluster.holdsWithin(limit.minusNanos(System.nanoTime() - killedNanos),
                () -> cluster.partitions(survivor, trial.liveTopics()).stream()
                        .allMatch(each -> each.leaderId() >= 0 && each.leaderId() != dead));
        trial.put("leaders_s", (System.nanoTime() - killedNanos) / 1e9);
        trial.put("timed_out", isReplaced && isLed ? 0 : 1);
    }

    /** Kafka's admin client would add its own backoff, and attempts on the dead node. */
    private static boolean altersConfig(InetSocketAddress node, String topic) {
        AlterConfigsResource resource = new AlterConfigsResource()
                .setResourceType(ConfigResource.Type.TOPIC.id()).setResourceName(topic);
        resource.configs().add(new AlterableConfig().setName(TopicConfig.RETENTION_MS_CONFIG).setValue("-1"));
        IncrementalAlterConfigsRequestData request = new IncrementalAlterConfigsRequestData();
        request.resources().add(resource);
        try (RawKafkaClient client = new RawKafkaClient(node, REQUEST_TIMEOUT_MS)) {
            IncrementalAlterConfigsResponseData response = client.call(ApiKeys.INCREMENTAL_ALTER_CONFIGS,
                    VERSION, request);
            return response.responses().getFirst().errorCode() == Errors.NONE.code();
        } catch (IOException unanswered) {
            return false;
        }
    }
}
