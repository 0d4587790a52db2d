package io.tidemark.testing.cluster;

import io.tidemark.common.system.OsDisk;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.system.SystemRandomness;
import io.tidemark.replication.objectstore.Contents;
import io.tidemark.replication.objectstore.ObjectStore;
import io.tidemark.replication.objectstore.RemoteStorageUrl;
import io.tidemark.replication.s3.ObjectStores;
import io.tidemark.replication.s3.S3Connection;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A bucket of a SeaweedFS server on this machine. The program is {@code weed}, or what {@code -Dweed} names. */
public final class SeaweedBucket implements AutoCloseable {
    /** The environment of a process that uses it. */
    public static final Map<String, String> CREDENTIALS = S3Bucket.ENVIRONMENT;

    private static final String NAME = "backups";
    private static final String REGION = "us-east-1";
    private static final List<String> PORTS = List.of("s3.port", "metricsPort", "s3.port.grpc", "master.port",
            "master.port.grpc",
            "volume.port", "volume.port.grpc", "filer.port", "filer.port.grpc");

    private final URI endpoint;
    private final URI metrics;
    private final ServerProcess server;

    /** Starts a server that listens only on one address of this machine. */
    public SeaweedBucket(Path directory, String address) throws Exception {
        List<Integer> ports = FreePorts.take(PORTS.size());
        endpoint = URI.create("http://" + address + ":" + ports.get(0));
        metrics = URI.create("http://" + address + ":" + ports.get(1) + "/metrics");
        List<String> command = new ArrayList<>(List.of(System.getProperty("weed", "weed"), "server", "-s3",
                "-dir=" + Files.createDirectories(directory), "-ip=" + address, "-ip.bind=" + address,
                "-metricsIp=" + address,
                "-master.telemetry=false", "-s3.port.iceberg=0", "-volume.max=100",
                "-master.volumeSizeLimitMB=2000"));
        for (int i = 0; i < PORTS.size(); i++)
            command.add("-" + PORTS.get(i) + "=" + ports.get(i));
        Map<String, String> environment = new HashMap<>(CREDENTIALS);
        environment.put("NO_PROXY", address);
        server = ServerProcess.start(command, environment, directory.resolve("weed.out"));
        try (ObjectStore store = open("probe")) {
            server.await("SeaweedFS stores an object", () -> accepts(store));
        } catch (Exception | AssertionError e) {
            server.close();
            throw e;
        }
    }

    /** The first upload creates the bucket. */
    private static boolean accepts(ObjectStore store) {
        try {
            store.put("probe", Contents.of(ByteBuffer.allocate(1 << 16)));
            return true;
        } catch (IOException starting) {
            return false;
        }
    }

    /** Opens the objects below a prefix for this JVM. */
    public ObjectStore open(String prefix) throws IOException {
        System.setProperty("aws.accessKeyId", CREDENTIALS.get("AWS_ACCESS_KEY_ID"));
        System.setProperty("aws.secretAccessKey", CREDENTIALS.get("AWS_SECRET_ACCESS_KEY"));
        System.setProperty("aws.disableEc2Metadata", "true");
        return ObjectStores.open(new RemoteStorageUrl.Bucket(NAME, prefix + "/"),
                new S3Connection(Optional.of(endpoint), Optional.of(REGION), true), OsDisk.INSTANCE,
                SystemClock.INSTANCE, SystemRandomness.INSTANCE);
    }

    /** Returns the lines of a node's file that put its backup below a prefix. */
    public String backupSettings(String prefix) {
        return """
                backup.url=s3://%s/%s
                backup.s3.endpoint=%s
                backup.s3.region=%s
                backup.s3.path.style.access=true
                """.formatted(NAME, prefix, endpoint, REGION);
    }

    /** Creates nodes that have the credentials, and further variables as {@code NAME=VALUE}. */
    public static TidemarkCluster cluster(Path home, Path launcher, int nodes, String settings,
            String... variables) throws IOException {
        return TidemarkCluster.create(home, node -> home.resolve("data-" + node), launcher, nodes,
                _ -> settings, new NodeHosts() {
                    @Override
                    public String address(int node) {
                        return LOOPBACK.address(node);
                    }

                    @Override
                    public List<String> inside(int node, List<String> command) {
                        List<String> words = new ArrayList<>(List.of("env"));
                        CREDENTIALS.forEach((name, value) -> words.add(name + "=" + value));
                        Collections.addAll(words, variables);
                        words.addAll(command);
                        return words;
                    }
                });
    }

    /** Returns how many S3 requests of any kind the server has counted. */
    public long requests() throws IOException {
        try (InputStream page = metrics.toURL().openStream()) {
            return new String(page.readAllBytes(), StandardCharsets.UTF_8).lines()
                    .filter(each -> each.startsWith("SeaweedFS_s3_request_total"))
                    .mapToLong(each -> (long) Double.parseDouble(each.substring(each.lastIndexOf(' '))))
                    .sum();
        }
    }

    public ServerProcess process() {
        return server;
    }

    @Override
    public void close() {
        server.close();
    }
}
