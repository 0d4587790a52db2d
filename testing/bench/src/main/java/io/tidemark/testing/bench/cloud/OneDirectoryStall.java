package io.tidemark.testing.bench.cloud;

import io.tidemark.testing.cluster.ServerCluster;
import io.tidemark.testing.cluster.flood.FloodClient;
import io.tidemark.testing.cluster.liveness.Disruptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.InvalidMetadataException;

/**
 * The second of a node's two log directories stalls; the first has the metadata log. Each directory has its own
 * writers, since a response for a stalled partition holds up all later ones on its connection.
 */
record OneDirectoryStall(Duration duration) implements CloudCase {
    private static final int HEALTHY = 0;
    private static final int STALLED = 1;
    private static final int PARTITIONS = 3;

    @Override
    public String name() {
        return "stall_directory";
    }

    @Override
    public void run(CloudCluster cluster, CloudTrial trial) throws Exception {
        cluster.start();
        int node = CloudCluster.nodeAfter(cluster.activeController());
        Set<Uuid> healthy = startWriters(cluster, trial, node, HEALTHY);
        startWriters(cluster, trial, node, STALLED);
        trial.begin();
        cluster.stall(List.of(node), STALLED, duration);
        trial.end();
        ServerCluster servers = cluster.servers();
        Disruptions ofHealthy = servers.metadataFormat().count(
                servers.nodes().stream().map(servers::logDirectory).toList(),
                healthy::contains);
        trial.put("healthy_elections", ofHealthy.elections());
        trial.put("healthy_isr_exits", ofHealthy.isrExits());
    }

    /** Starts writers of new topics that a node leads from one volume, and returns the topics' ids. */
    private static Set<Uuid> startWriters(CloudCluster cluster, CloudTrial trial, int node, int volume)
            throws Exception {
        Set<Uuid> ids = new HashSet<>();
        Path directory = cluster.logDirectory(node, volume);
        List<Integer> partitions = IntStream.range(0, PARTITIONS).boxed().toList();
        try (Admin admin = cluster.admin()) {
            for (FloodClient client : CloudTrial.CLIENTS) {
                String writer = (volume == HEALTHY ? "healthy_" : "stalled_") + CloudTrial.nameOf(client);
                String topic = trial.topicOf(writer);
                for (int each : partitions)
                    place(admin, new TopicPartitionReplica(topic, each, node), directory);
                cluster.create(CloudCluster.led(topic, PARTITIONS, CloudCluster.NODES, _ -> node));
                if (!partitions.stream()
                        .allMatch(each -> Files.isDirectory(directory.resolve(topic + "-" + each))))
                    throw new IOException(topic + " was not created in " + directory);
                trial.startWriter(writer, client, partitions);
                admin.describeTopics(List.of(topic)).allTopicNames().get().values()
                        .forEach(each -> ids.add(each.topicId()));
            }
        }
        return ids;
    }

    /** For a replica that does not exist yet, a broker returns an error and remembers the directory. */
    private static void place(Admin admin, TopicPartitionReplica replica, Path directory) throws Exception {
        try {
            admin.alterReplicaLogDirs(Map.of(replica, directory.toString())).all().get();
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof InvalidMetadataException))
                throw e;
        }
    }
}
