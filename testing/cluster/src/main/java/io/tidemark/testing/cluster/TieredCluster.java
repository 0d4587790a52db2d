package io.tidemark.testing.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/** Three running nodes with remote storage, and an admin client for them. */
public final class TieredCluster implements AutoCloseable {
    private static final int NODES = 3;
    private static final int PATIENCE_S = 180;

    /** Gives the nodes the credentials for {@link S3Bucket}. */
    private static final class WithCredentials implements NodeHosts {
        @Override
        public String address(int node) {
            return LOOPBACK.address(node);
        }

        @Override
        public List<String> inside(int node, List<String> command) {
            List<String> words = new ArrayList<>(List.of("env"));
            S3Bucket.ENVIRONMENT.forEach((name, value) -> words.add(name + "=" + value));
            words.addAll(command);
            return words;
        }
    }

    private final Path home;
    private final Path launcher;
    private final List<Integer> metricsPorts = FreePorts.take(NODES);
    private final TidemarkCluster nodes;
    private final Admin admin;

    /** @param settings lines of the nodes' files, which name the store */
    public TieredCluster(Path home, Path launcher, String settings) throws Exception {
        this.home = home;
        this.launcher = launcher;
        nodes = TidemarkCluster.create(home, node -> home.resolve("node-" + node).resolve("data"), launcher,
                NODES,
                node -> "remote.log.storage.system.enable=true\nmetrics.listener=" + metricsAddress(node)
                        + "\n" + settings,
                new WithCredentials());
        try {
            nodes.startAll();
        } catch (Exception | AssertionError e) {
            nodes.close();
            throw e;
        }
        admin = Admin.create(servers());
    }

    public TidemarkCluster nodes() {
        return nodes;
    }

    public Admin admin() {
        return admin;
    }

    public Map<String, Object> servers() {
        return Map.of("bootstrap.servers", nodes.bootstrapServers());
    }

    private String metricsAddress(int node) {
        return "127.0.0.1:" + metricsPorts.get(node - 1);
    }

    public String metrics(int node) throws IOException {
        try (InputStream page = URI.create("http://" + metricsAddress(node) + "/metrics").toURL()
                .openStream()) {
            return new String(page.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    public static <T> T get(KafkaFuture<T> result) throws Exception {
        return result.get(PATIENCE_S, TimeUnit.SECONDS);
    }

    public long offset(TopicPartition partition, OffsetSpec which) throws Exception {
        return get(admin.listOffsets(Map.of(partition, which)).partitionResult(partition)).offset();
    }

    /** Returns whether all records of a partition are in the store. */
    public boolean isAllStored(TopicPartition partition) throws Exception {
        return offset(partition, OffsetSpec.latestTiered()) == offset(partition, OffsetSpec.latest()) - 1;
    }

    /** Changes a setting of a topic, or with an empty name of all brokers. */
    public void set(ConfigResource.Type type, String name, String key, Object value) throws Exception {
        get(admin.incrementalAlterConfigs(Map.of(new ConfigResource(type, name),
                List.of(new AlterConfigOp(new ConfigEntry(key, value.toString()), OpType.SET)))).all());
    }

    /** Returns the size of a replica's files, some of which may be deleted meanwhile. */
    public long bytesOnDisk(int node, TopicPartition partition) {
        File[] files = nodes.logDirectory(node).resolve(partition.toString()).toFile().listFiles();
        long bytes = 0;
        for (File each : files == null ? new File[0] : files)
            bytes += each.length();
        return bytes;
    }

    /** Runs {@code tidemark} with these words against the cluster. */
    public Command.Ended run(String... words) throws IOException, InterruptedException {
        List<String> all = new ArrayList<>(List.of(launcher.toString()));
        all.addAll(List.of(words));
        all.addAll(List.of("--bootstrap-server", nodes.bootstrapServers()));
        return new Command(all, S3Bucket.ENVIRONMENT, home).run(Duration.ofSeconds(PATIENCE_S));
    }

    /** As {@link #run}, for a command that must succeed; returns its output. */
    public String output(String... words) throws IOException, InterruptedException {
        Command.Ended ended = run(words);
        assertThat(ended.exitCode()).as("%s", ended).isZero();
        return ended.out();
    }

    public static void await(String what, Callable<Boolean> condition) throws Exception {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_S);
        Polling polling = new Polling();
        while (!condition.call()) {
            if (System.nanoTime() > end)
                throw new AssertionError("Timed out waiting until " + what);
            polling.pause();
        }
    }

    /** Kills the nodes. */
    @Override
    public void close() {
        admin.close(Duration.ZERO);
        nodes.close();
    }
}
