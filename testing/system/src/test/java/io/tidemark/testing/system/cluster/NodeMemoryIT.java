package io.tidemark.testing.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.tidemark.common.system.OutOfMemory;
import io.tidemark.sim.Campaign;
import io.tidemark.testing.cluster.AotCache;
import io.tidemark.testing.cluster.ChosenServers;
import io.tidemark.testing.cluster.CreatedTopics;
import io.tidemark.testing.cluster.FreePorts;
import io.tidemark.testing.cluster.RawKafkaClient;
import io.tidemark.testing.cluster.ServerProcess;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Starts a node of the distribution with little memory of each kind. */
@Tag(Campaign.PROCESSES)
@Campaign.Only
class NodeMemoryIT {
    private static final Path LAUNCHER = ChosenServers.script("tidemark");
    private static final String TOPIC = "filled";
    private static final int PARTITIONS = 20;
    private static final int METADATA_CHARS = 30_000;
    private static final int MAX_GROUPS = 1_000;
    private static final int COMMIT_TIMEOUT_MS = 3_000;
    private static final int RESPONSE_TIMEOUT_MS = 60_000;

    @TempDir
    Path directory;

    private List<Integer> ports = List.of();

    @BeforeEach
    void takePorts() throws IOException {
        ports = FreePorts.take(2);
    }

    /** With {@code AOTMode=on} the JVM fails instead of starting without a cache that does not fit. */
    @ParameterizedTest
    @CsvSource({"-Xmx256m, Serial", "-Xmx30g, G1", "-XX:+UseParallelGC, Parallel"})
    void theClassCacheFitsEachHeapAndCollector(String flag, String collector) throws Exception {
        try (ServerProcess node = start(AotCache.environment(LAUNCHER, "-XX:AOTMode=on " + flag))) {
            awaitServing(node);
            assertThat(node.output()).containsOnlyOnce("Running with cores=")
                    .contains(" collector=" + collector + " ");
        }
    }

    @Test
    void aFullHeapEndsTheNodeWithARemedy() throws Exception {
        try (ServerProcess node = start(AotCache.environment(LAUNCHER, "-Xmx48m"))) {
            awaitServing(node);
            CreatedTopics.create(address(), List.of(TOPIC), PARTITIONS, 1);
            commitUntilItEnds(node);
            assertHalts(node, "a larger heap (-Xmx in TIDEMARK_OPTS)");
        }
    }

    @Test
    void aFullMetaspaceEndsTheNodeWithARemedy() throws Exception {
        try (ServerProcess node = start(Map.of("TIDEMARK_OPTS", "-XX:AOTMode=off -XX:MaxMetaspaceSize=6m"))) {
            assertHalts(node, "raise -XX:MaxMetaspaceSize");
            assertThat(node.output()).contains("OutOfMemoryError: Metaspace");
        }
    }

    /** The pool's first chunk does not fit, and Netty catches the error. */
    @Test
    void aLackOfDirectMemoryEndsTheNodeWithARemedy() throws Exception {
        try (ServerProcess node = start(AotCache.environment(LAUNCHER, "-XX:MaxDirectMemorySize=3m"))) {
            assertHalts(node, "Raise -XX:MaxDirectMemorySize");
        }
    }

    @Test
    void aRequestThatDoesNotFitEndsOnlyItsConnection() throws Exception {
        try (ServerProcess node = start(AotCache.environment(LAUNCHER, "-XX:MaxDirectMemorySize=48m"))) {
            awaitServing(node);
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), ports.getFirst())) {
                DataOutputStream out = new DataOutputStream(socket.getOutputStream());
                byte[] frame = new byte[90 << 20];
                out.writeInt(frame.length);
                assertThatIOException().isThrownBy(() -> out.write(frame));
            }
            CreatedTopics.createUnreplicated(address(), TOPIC);
            assertThat(node.output()).contains("no room for a frame of 94371844 bytes in 48 MiB");
        }
    }

    @Test
    void aRequestWithMoreValuesThanTheHeapHoldsEndsOnlyItsConnection() throws Exception {
        MetadataRequestData request = new MetadataRequestData().setAllowAutoTopicCreation(false)
                .setTopics(IntStream.range(0, 450_000)
                        .mapToObj(each -> new MetadataRequestTopic().setName("t" + each)).toList());
        try (ServerProcess node = start(AotCache.environment(LAUNCHER, "-Xmx64m"))) {
            awaitServing(node);
            try (RawKafkaClient client = connect()) {
                assertThatIOException().isThrownBy(() -> client.call(ApiKeys.METADATA, (short) 12, request));
            }
            assertThat(node.output()).doesNotContain("OutOfMemoryError");
            CreatedTopics.createUnreplicated(address(), TOPIC);
        }
    }

    /** Each request is within the limits, and all of them together have a quarter of the bytes that may be queued. */
    @Test
    void largeFetchesThatWaitDoNotFillTheHeap() throws Exception {
        FetchRequestData request = new FetchRequestData().setMinBytes(1).setMaxWaitMs(10_000)
                .setTopics(List.of(new FetchTopic().setTopic(TOPIC)
                        .setPartitions(Collections.nCopies(30_000, new FetchPartition()))));
        try (ServerProcess node = start(AotCache.environment(LAUNCHER, "-Xmx64m"));
                ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
            awaitServing(node);
            CreatedTopics.createUnreplicated(address(), TOPIC);
            Callable<Object> fetch = () -> {
                try (RawKafkaClient client = connect()) {
                    return client.call(ApiKeys.FETCH, (short) 4, request);
                }
            };
            List<Future<Object>> fetches = clients.invokeAll(Collections.nCopies(64, fetch));

            assertThat(node.output()).doesNotContain("OutOfMemoryError")
                    .contains("take too much of the heap");
            assertThat(fetches).extracting(Future::state).contains(Future.State.SUCCESS, Future.State.FAILED);
        }
    }

    /** One small request becomes more bytes than the heap has. */
    @Test
    void recompressedBatchesDoNotStayInTheHeap() throws Exception {
        int partitions = 80;
        try (ServerProcess node = start(AotCache.environment(LAUNCHER, "-Xmx64m"))) {
            awaitServing(node);
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", address()))) {
                admin.createTopics(List.of(new NewTopic(TOPIC, partitions, (short) 1)
                        .configs(Map.of("compression.type", "uncompressed")))).all().get();
            }
            try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(
                    Map.of("bootstrap.servers", address(), "compression.type", "zstd", "linger.ms", 30_000,
                            "batch.size", 1 << 20, "buffer.memory", 100L << 20),
                    new ByteArraySerializer(), new ByteArraySerializer())) {
                List<Future<RecordMetadata>> sent = IntStream.range(0, partitions)
                        .mapToObj(each -> producer
                                .send(new ProducerRecord<>(TOPIC, each, null, new byte[900_000])))
                        .toList();
                producer.flush();

                for (Future<RecordMetadata> each : sent)
                    assertThat(each.get().offset()).isZero();
            }
        }
    }

    private void commitUntilItEnds(ServerProcess node) throws InterruptedException {
        Admin admin = Admin.create(Map.of("bootstrap.servers", address()));
        for (int group = 0; group < MAX_GROUPS && node.isAlive(); group++) {
            String name = "group-" + group;
            Map<TopicPartition, OffsetAndMetadata> offsets = IntStream.range(0, PARTITIONS).boxed()
                    .collect(Collectors.toMap(each -> new TopicPartition(TOPIC, each),
                            each -> new OffsetAndMetadata(0, name + each + "x".repeat(METADATA_CHARS))));
            try {
                admin.alterConsumerGroupOffsets(name, offsets,
                        new AlterConsumerGroupOffsetsOptions().timeoutMs(COMMIT_TIMEOUT_MS)).all().get();
            } catch (ExecutionException e) {
                assertThat(e).hasCauseInstanceOf(TimeoutException.class);
            }
        }
        admin.close(Duration.ZERO);
    }

    private static void assertHalts(ServerProcess node, String remedy) throws Exception {
        assertThat(node.awaitEnd()).as(node.output()).isEqualTo(OutOfMemory.EXIT_STATUS);
        assertThat(node.output()).contains("Out of memory, halting: ", remedy);
    }

    private static void awaitServing(ServerProcess node) throws Exception {
        node.await("the node serves", () -> {
            try {
                return node.output().contains(" serves ");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private RawKafkaClient connect() throws IOException {
        return new RawKafkaClient(new InetSocketAddress(InetAddress.getLoopbackAddress(), ports.getFirst()),
                RESPONSE_TIMEOUT_MS);
    }

    private String address() {
        return "127.0.0.1:" + ports.getFirst();
    }

    /** The budget of offsets is far above the heap, as an operator could set it. */
    private ServerProcess start(Map<String, String> environment) throws Exception {
        Path file = Files.writeString(directory.resolve("server.properties"), """
                process.roles=broker,controller
                node.id=1
                listeners=PLAINTEXT://127.0.0.1:%1$d,CONTROLLER://127.0.0.1:%2$d
                controller.quorum.voters=1@127.0.0.1:%2$d
                log.dirs=%3$s
                num.shards=1
                offsets.topic.replication.factor=1
                offsets.topic.num.partitions=1
                offset.metadata.max.bytes=32000
                memory.budget.offsets.bytes=10000000000
                """.formatted(ports.getFirst(), ports.getLast(), directory.resolve("data")));
        return ServerProcess.start(List.of(LAUNCHER.toString(), "node", file.toString()), environment,
                directory.resolve("node.out"));
    }
}
