package io.tidemark.testing.bench.cloud;

import io.tidemark.testing.bench.Clusters;
import io.tidemark.testing.bench.load.LoadTopic;
import io.tidemark.testing.cluster.ChosenServers;
import io.tidemark.testing.cluster.CreatedTopics;
import io.tidemark.testing.cluster.KafkaCluster;
import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.RawKafkaClient;
import io.tidemark.testing.cluster.ServerCluster;
import io.tidemark.testing.cluster.TidemarkCluster;
import io.tidemark.testing.cluster.cloud.CloudMachines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.protocol.ApiKeys;

/** Three nodes of one product with their default timeouts, on cloud machines. Used by one thread. */
final class CloudCluster implements AutoCloseable {
    static final int NODES = 3;
    static final Duration PATIENCE = Duration.ofSeconds(90);

    private static final String SETTINGS = "min.insync.replicas=2\nauto.create.topics.enable=false\n";
    private static final short METADATA_VERSION = 12;
    private static final int POLL_MS = 100;

    private final CloudMachines machines;
    private final Path home;
    private final ServerCluster servers;
    private boolean hasStarted;

    CloudCluster(CloudMachines machines, int volumesPerNode, Path home, boolean isKafka) throws Exception {
        this.machines = machines;
        this.home = home;
        IntFunction<Path> data = node -> logDirectory(node, 0);
        IntFunction<String> settings = node -> SETTINGS + IntStream.range(0, volumesPerNode)
                .mapToObj(volume -> logDirectory(node, volume).toString())
                .collect(Collectors.joining(",", "log.dirs=", "\n"));
        servers = isKafka
                ? KafkaCluster.format(home, data, ChosenServers.KAFKA_JARS, NODES,
                        node -> settings.apply(node) + LoadTopic.NODE_SETTINGS, machines)
                : TidemarkCluster.create(home, data, Clusters.launcher(), NODES, settings, machines);
    }

    CloudMachines machines() {
        return machines;
    }

    ServerCluster servers() {
        return servers;
    }

    /** A directory outside the volumes. */
    Path home() {
        return home;
    }

    Path logDirectory(int node, int volume) {
        return machines.images().directory(machines.index(node, volume)).resolve("data");
    }

    /** Returns a new client, since an earlier one may wait for a node that a case has stalled or killed. */
    Admin admin() {
        return Clusters.admin(servers.bootstrapServers());
    }

    /** Starts the nodes that do not run, and waits until all serve. */
    void start() throws Exception {
        if (!hasStarted) {
            hasStarted = true;
            servers.startAll();
        }
        for (int node : servers.nodes()) {
            if (!servers.process(node).isAlive())
                servers.start(node);
        }
        Clusters.awaitAllServe(servers);
    }

    int activeController() throws Exception {
        try (Admin admin = admin()) {
            return admin.describeMetadataQuorum().quorumInfo().get().leaderId();
        }
    }

    static int nodeAfter(int node) {
        return node % NODES + 1;
    }

    /** Returns a topic whose partitions the nodes lead in turns. */
    static NewTopic spread(String name, int partitions, int replicas) {
        return led(name, partitions, replicas, CloudCluster::nodeAfter);
    }

    /** Returns a topic with a chosen preferred leader of each partition. */
    static NewTopic led(String name, int partitions, int replicas, IntUnaryOperator leader) {
        return new NewTopic(name,
                IntStream.range(0, partitions).boxed().collect(Collectors.toMap(each -> each,
                        each -> Stream.iterate(leader.applyAsInt(each), CloudCluster::nodeAfter)
                                .limit(replicas).toList())));
    }

    /** Creates a topic, and waits until all its leaders serve it. */
    void create(NewTopic topic) throws Exception {
        CreatedTopics.createAll(servers.bootstrapServers(), List.of(topic), Map.of());
        for (int node : servers.nodes())
            require("node " + node + " knows " + topic.name(),
                    () -> !partitions(node, List.of(topic.name())).isEmpty());
        try (Admin admin = admin()) {
            admin.listOffsets(topic.replicasAssignments().keySet().stream().collect(
                    Collectors.toMap(each -> new TopicPartition(topic.name(), each),
                            _ -> OffsetSpec.latest())))
                    .all().get();
        }
    }

    /** Returns the partitions of some topics as one node reports them. */
    List<MetadataResponsePartition> partitions(int node, List<String> topics) throws IOException {
        try (RawKafkaClient client = new RawKafkaClient(servers.clientAddress(node),
                (int) PATIENCE.toMillis())) {
            MetadataResponseData response = client.call(ApiKeys.METADATA, METADATA_VERSION,
                    new MetadataRequestData().setTopics(null));
            return response.topics().stream().filter(each -> topics.contains(each.name()))
                    .flatMap(each -> each.partitions().stream()).toList();
        }
    }

    /** Blocks all writes to one volume of each of some nodes for a time, or until they are flushed if that is later. */
    void stall(List<Integer> nodes, int volume, Duration duration) throws IOException, InterruptedException {
        List<Integer> indexes = nodes.stream().map(node -> machines.index(node, volume)).toList();
        long end = System.nanoTime() + duration.toNanos();
        try {
            machines.images().freeze(indexes);
            Pause.ms(TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime()));
        } finally {
            indexes.forEach(machines.images()::thaw);
        }
    }

    /** Waits for a condition; returns false if it has not held within the limit. */
    static boolean holdsWithin(Duration limit, Callable<Boolean> condition) throws Exception {
        long end = System.nanoTime() + limit.toNanos();
        while (!condition.call()) {
            if (System.nanoTime() > end)
                return false;
            Pause.ms(POLL_MS);
        }
        return true;
    }

    static void require(String what, Callable<Boolean> condition) throws Exception {
        if (!holdsWithin(PATIENCE, condition))
            throw new IOException("Timed out waiting until " + what);
    }

    /** With {@code -Dlogs=DIR}, copies the nodes' output there. */
    void keepOutput(String name) throws IOException {
        String directory = System.getProperty("logs");
        for (int node : servers.nodes()) {
            if (directory != null && Files.exists(servers.output(node)))
                Files.copy(servers.output(node),
                        Files.createDirectories(Path.of(directory)).resolve(name + "-" + node + ".log"),
                        StandardCopyOption.REPLACE_EXISTING);
        }
    }

    @Override
    public void close() {
        servers.close();
    }
}
