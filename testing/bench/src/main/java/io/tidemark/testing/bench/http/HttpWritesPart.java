package io.tidemark.testing.bench.http;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.tidemark.testing.bench.ClusterComparison;
import io.tidemark.testing.bench.Clusters;
import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.Part;
import io.tidemark.testing.bench.load.LoadTopic;
import io.tidemark.testing.cluster.FreePorts;
import io.tidemark.testing.cluster.TidemarkCluster;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Writes the same JSON values over HTTP and with Java's producer, in turns, as fast as three nodes accept them. The HTTP
 * clients are spread over the nodes, as by a load balancer. Neither side spends time on serializing the values.
 */
public final class HttpWritesPart implements Part {
    private static final int NODES = 3;
    private static final int PARTITIONS = 12;
    private static final int BATCH_BYTES = 100_000;
    private static final int BATCHES = Integer.getInteger("batches", 1_800);
    private static final int ROUNDS = Integer.getInteger("rounds", 4);
    private static final int WARM_UP_ROUNDS = Integer.getInteger("warm.rounds", 3);

    /** How many requests are in flight, and how many of the producer's batches each holds. */
    private record HttpLoad(int connections, int batchesPerRequest) {}

    /** As much in flight as the producer has: five requests to each node, with a batch for each of its partitions. */
    private static final HttpLoad LIKE_PRODUCER = new HttpLoad(5 * NODES, PARTITIONS / NODES);
    private static final HttpLoad SMALL_REQUESTS = new HttpLoad(3 * NODES, 1);

    /** Writes {@link #BATCHES} batches of a value to a topic. */
    private interface TopicWriter {
        void write(String topic) throws Exception;
    }

    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        List<Integer> ports = FreePorts.take(NODES);
        try (TidemarkCluster cluster = TidemarkCluster.create(directory,
                node -> directory.resolve("data-" + node),
                Clusters.launcher(), NODES, node -> LoadTopic.NODE_SETTINGS
                        + "http.records.enable=true\nhttp.listener=http://127.0.0.1:" + ports.get(node - 1)
                        + "\n")) {
            cluster.startAll();
            compare("json_100b", value(100), LIKE_PRODUCER, cluster, ports, figures);
            compare("json_1k", value(1_000), LIKE_PRODUCER, cluster, ports, figures);
            compare("json_1k_small_requests", value(1_000), SMALL_REQUESTS, cluster, ports, figures);
        }
    }

    /** Returns an object with a field for each 25 bytes. */
    private static String value(int bytes) {
        String fields = IntStream.range(0, bytes / 25 - 1)
                .mapToObj(i -> (i % 2 == 0 ? "\"text%02d\":\"Lorem ipsum d\","
                        : "\"number%02d\":1234567890.12,").formatted(i))
                .collect(Collectors.joining());
        return "{" + fields + "\"id\":\"" + "7".repeat(bytes - fields.length() - 9) + "\"}";
    }

    private static void compare(String name, String value, HttpLoad load, TidemarkCluster cluster,
            List<Integer> ports,
            Figures figures) throws Exception {
        int records = BATCH_BYTES / value.length();
        List<ClusterComparison.Pair<Double>> rounds = ClusterComparison.inTurns(WARM_UP_ROUNDS + ROUNDS,
                () -> mbPerS(cluster, records, topic -> post(ports, topic, value, records, load)),
                () -> mbPerS(cluster, records, topic -> produce(cluster, topic, value, records)));
        figures.put(name + "_mb_per_s", "producer", rounds.stream().skip(WARM_UP_ROUNDS).toList(),
                each -> each);
    }

    private static double mbPerS(TidemarkCluster cluster, int recordsPerBatch, TopicWriter writer)
            throws Exception {
        try (LoadTopic topic = LoadTopic.create(cluster, PARTITIONS, Map.of());
                Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            long startNanos = System.nanoTime();
            writer.write(topic.name());
            double seconds = (System.nanoTime() - startNanos) / 1e9;
            long stored = admin
                    .listOffsets(IntStream.range(0, PARTITIONS).boxed().collect(
                            Collectors.toMap(each -> new TopicPartition(topic.name(), each),
                                    _ -> OffsetSpec.latest())))
                    .all().get().values().stream().mapToLong(each -> each.offset()).sum();
            if (stored != (long) BATCHES * recordsPerBatch)
                throw new IOException("The topic has " + stored + " records");
            return BATCHES * (BATCH_BYTES / 1e6) / seconds;
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The stored records are counted afterwards.
    private static void produce(TidemarkCluster cluster, String topic, String value, int recordsPerBatch) {
        byte[] bytes = value.getBytes(US_ASCII);
        try (Producer<byte[], byte[]> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.bootstrapServers(), "batch.size", BATCH_BYTES),
                new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int i = 0; i < BATCHES * recordsPerBatch; i++)
                producer.send(new ProducerRecord<>(topic, bytes));
        }
    }

    private static void post(List<Integer> ports, String topic, String value, int recordsPerBatch,
            HttpLoad load) throws Exception {
        String body = "{\"records\":["
                + String.join(",", Collections.nCopies(recordsPerBatch * load.batchesPerRequest(),
                        "{\"value\":" + value + "}"))
                + "]}";
        byte[] request = ("POST /topics/" + topic + " HTTP/1.1\r\nHost: localhost\r\n"
                + "Content-Type: application/vnd.kafka.json.v2+json\r\nContent-Length: " + body.length()
                + "\r\n\r\n"
                + body).getBytes(US_ASCII);
        AtomicInteger left = new AtomicInteger(BATCHES / load.batchesPerRequest());
        try (ExecutorService clients = Executors.newFixedThreadPool(load.connections())) {
            for (Future<Boolean> each : clients.invokeAll(IntStream.range(0, load.connections())
                    .<Callable<Boolean>>mapToObj(i -> () -> post(ports.get(i % NODES), request, left))
                    .toList()))
                each.get();
        }
    }

    private static boolean post(int port, byte[] request, AtomicInteger left) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setTcpNoDelay(true);
            DataInputStream in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
            while (left.getAndDecrement() > 0) {
                socket.getOutputStream().write(request);
                StringBuilder head = new StringBuilder();
                while (head.indexOf("\r\n\r\n", head.length() - 4) < 0)
                    head.append((char) in.readUnsignedByte());
                byte[] reply = in.readNBytes(
                        Integer.parseInt(
                                head.toString().replaceFirst("(?s).*Content-Length: (\\d+).*", "$1")));
                if (head.indexOf("HTTP/1.1 200") != 0)
                    throw new IOException(head + new String(reply, US_ASCII));
            }
            return true;
        }
    }
}
