package io.tidemark.broker.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tidemark.broker.api.cluster.LogLevels;
import io.tidemark.common.config.ConfigLoader;
import io.tidemark.common.port.DiskFile;
import io.tidemark.common.port.ForwardingDisk;
import io.tidemark.common.port.ForwardingDiskFile;
import io.tidemark.common.system.OsDisk;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.system.SystemRandomness;
import io.tidemark.common.task.StopRequest;
import io.tidemark.sim.FailingFaultHandler;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Stops one of three nodes that are both brokers and controllers. */
@Timeout(240)
class OrderlyStopTest {
    private static final int NODES = 3;

    /** A handover can take longer than this on volumes that writers have saturated. */
    private static final int SLOW_COMMIT_S = 65;

    @TempDir
    Path root;

    private final FailingFaultHandler faults = new FailingFaultHandler();
    private final MetadataSyncs disk = new MetadataSyncs();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Node> nodes = new ArrayList<>();
    private String bootstrap = "";

    /** Can hold back the syncs of all metadata logs. */
    private static final class MetadataSyncs extends ForwardingDisk {
        private volatile CompletableFuture<Boolean> released = CompletableFuture.completedFuture(true);

        MetadataSyncs() {
            super(OsDisk.INSTANCE);
        }

        @Override
        public DiskFile open(Path path, Mode mode) throws IOException {
            DiskFile opened = super.open(path, mode);
            return !path.toString().contains("__cluster_metadata") ? opened : new ForwardingDiskFile(opened) {
                @Override
                public void force() throws IOException {
                    released.join();
                    super.force();
                }
            };
        }
    }

    @BeforeEach
    void start() throws Exception {
        List<Integer> ports = freePorts(2 * NODES);
        String voters = IntStream.range(0, NODES).mapToObj(id -> id + "@127.0.0.1:" + ports.get(NODES + id))
                .collect(Collectors.joining(","));
        bootstrap = ports.stream().limit(NODES).map(port -> "127.0.0.1:" + port)
                .collect(Collectors.joining(","));
        for (int id = 0; id < NODES; id++) {
            Path file = Files.write(root.resolve(id + ".properties"), List.of("node.id=" + id, "num.shards=1",
                    "process.roles=broker,controller", "controller.quorum.voters=" + voters,
                    "listeners=PLAINTEXT://127.0.0.1:%d,CONTROLLER://127.0.0.1:%d".formatted(ports.get(id),
                            ports.get(NODES + id)),
                    "controller.listener.names=CONTROLLER", "log.dirs=" + root.resolve("data" + id)));
            nodes.add(new Node(new ConfigLoader(OsDisk.INSTANCE, root).load(file).config(),
                    new NodeEnvironment(disk, SystemClock.INSTANCE, SystemRandomness.INSTANCE, faults,
                            LogLevels.NONE, "1.0", new StopRequest())));
        }
        for (Future<String> started : threads
                .invokeAll(nodes.stream().<Callable<String>>map(node -> node::start).toList()))
            started.get();
    }

    @AfterEach
    void stopAll() throws Exception {
        for (Future<Node> stopped : threads.invokeAll(nodes.stream().map(OrderlyStopTest::stopOf).toList()))
            stopped.get();
        threads.close();
        assertThat(faults.reported()).isEmpty();
    }

    @Test
    void theActiveControllersBrokerServesUntilASlowQuorumHasMovedItsPartitions() throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap));
                KafkaProducer<String, String> producer = new KafkaProducer<>(
                        Map.of("bootstrap.servers", bootstrap), new StringSerializer(),
                        new StringSerializer())) {
            int active = admin.describeMetadataQuorum().quorumInfo().get().leaderId();
            List<Integer> replicas = IntStream.range(0, NODES).mapToObj(i -> (active + i) % NODES).toList();
            admin.createTopics(List.of(new NewTopic("t", Map.of(0, replicas)))).all().get();
            ProducerRecord<String, String> record = new ProducerRecord<>("t", "v");
            producer.send(record).get();

            disk.released = new CompletableFuture<>();
            Future<Node> stopped = threads.submit(stopOf(nodes.remove(active)));
            try {
                assertThatThrownBy(() -> stopped.get(SLOW_COMMIT_S, TimeUnit.SECONDS))
                        .isInstanceOf(TimeoutException.class);
                assertThat(producer.send(record).get(SLOW_COMMIT_S, TimeUnit.SECONDS).offset()).isEqualTo(1);
            } finally {
                disk.released.complete(true);
            }
            stopped.get();
            assertThat(producer.send(record).get().offset()).isEqualTo(2);
        }
    }

    private static Callable<Node> stopOf(Node node) {
        return () -> {
            node.stop();
            return node;
        };
    }

    private static List<Integer> freePorts(int count) throws IOException {
        List<ServerSocket> sockets = new ArrayList<>();
        try {
            while (sockets.size() < count)
                sockets.add(new ServerSocket(0));
            return sockets.stream().map(ServerSocket::getLocalPort).toList();
        } finally {
            for (ServerSocket socket : sockets)
                socket.close();
        }
    }
}
