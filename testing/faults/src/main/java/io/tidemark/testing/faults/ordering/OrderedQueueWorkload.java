package io.tidemark.testing.faults.ordering;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.faults.client.ClientProgress;
import io.tidemark.testing.faults.client.HttpRecordsClient;
import io.tidemark.testing.faults.machine.ClusterEndpoint;
import io.tidemark.testing.faults.machine.ClusterUser;
import io.tidemark.testing.faults.machine.FaultWorkload;
import io.tidemark.testing.faults.ordering.QueueConsumer.Received;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;

/** The writers and the consumers of one ordered queue. Used by the thread of the run. */
public final class OrderedQueueWorkload implements AutoCloseable {
    private static final String TOPIC = "faults-ordered";
    private static final String LETTERS = "dlq.faults-ordered";
    private static final String GROUP = "faults-ordered";
    private static final Map<String, String> GROUP_CONFIGS = Map.of("share.ordering", "key",
            "share.auto.offset.reset", "earliest", "share.release.backoff.mode", "fixed",
            "share.release.backoff.ms",
            "200", "errors.deadletterqueue.topic.name", LETTERS, "errors.deadletterqueue.copy.record.enable",
            "true");

    private static final short REPLICAS = 3;
    private static final int CONSUMERS = 6;
    private static final int RELEASE_PERCENT = 5;
    private static final int REJECT_PERCENT = 1;

    /** One in so many responses is held for longer than the locks of a run last. */
    private static final int OVERHELD_ONE_IN = 500;
    private static final int OVERHELD_MS = 6_000;

    private static final int PAUSE_MS = 200;

    private record ConsumerKind(String name, Function<Random, QueueConsumer> factory) {}

    private final ClusterEndpoint cluster;
    private final long seed;
    private final QueueWriters writers;
    private final HttpRecordsClient http;
    /** Counts the acknowledgements that were confirmed. */
    private final ClientProgress settled;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Future<?>> consumers = new ArrayList<>();
    private final Set<KeyedRecord> decided = ConcurrentHashMap.newKeySet();
    private final Queue<QueueDelivery> deliveries = new ConcurrentLinkedQueue<>();
    private final Set<KeyedRecord> givenUp = new HashSet<>();
    private final List<Future<?>> producers = new ArrayList<>();
    private volatile boolean isWriting = true;
    private volatile boolean isConsuming = true;

    public OrderedQueueWorkload(ClusterEndpoint cluster, long seed, Duration duration) throws IOException {
        this.cluster = cluster;
        this.seed = seed;
        writers = new QueueWriters(cluster, TOPIC, duration);
        http = new HttpRecordsClient(cluster);
        settled = new ClientProgress(kinds().stream().map(ConsumerKind::name).toList());
    }

    /** The kinds of consumers, which take turns. */
    private List<ConsumerKind> kinds() {
        return List.of(new ConsumerKind("java", _ -> new JavaQueueConsumer(settings(), GROUP, TOPIC)),
                new ConsumerKind("http", random -> new HttpQueueConsumer(http, GROUP, TOPIC, random)));
    }

    private ConsumerKind kindOf(int consumer) {
        return kinds().get(consumer % kinds().size());
    }

    private Map<String, Object> settings() {
        return cluster.clientSettings(ClusterUser.ADMIN);
    }

    /** Creates the queue, and returns once each kind of client has written or settled a record. */
    public void start(Duration patience) throws Exception {
        cluster.createTopics(List.of(new NewTopic(TOPIC, FaultWorkload.PARTITIONS, REPLICAS),
                new NewTopic(LETTERS, 1, REPLICAS)
                        .configs(Map.of("errors.deadletterqueue.group.enable", "true"))));
        try (Admin admin = cluster.admin()) {
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, GROUP),
                    GROUP_CONFIGS.entrySet().stream().map(each -> new AlterConfigOp(
                            new ConfigEntry(each.getKey(), each.getValue()), AlterConfigOp.OpType.SET))
                            .toList()))
                    .all().get();
        }
        for (int i = 0; i < CONSUMERS; i++) {
            int number = i;
            consumers.add(threads.submit(() -> consume(number)));
        }
        writers.tasks(seed).forEach(each -> producers.add(threads.submit(each)));
        List<String> idle = awaitProgress(patience);
        if (!idle.isEmpty())
            throw new IOException("The ordered queue has failed to start: " + idle + "; " + totals());
    }

    /** Returns a sentence for each kind of client that has no further success. */
    private List<String> awaitProgress(Duration patience) throws InterruptedException {
        return Stream.concat(
                writers.progress().awaitEach(patience).stream()
                        .map(each -> "idle: " + each + " writes no record"),
                settled.awaitEach(patience).stream().map(each -> "idle: " + each + " settles no record"))
                .toList();
    }

    // ---- the consumers

    private Void consume(int number) throws InterruptedException {
        Random random = new Random(seed + 1 + number);
        while (isConsuming) {
            try (QueueConsumer consumer = kindOf(number).factory().apply(random)) {
                while (isConsuming)
                    process(consumer, number, random);
            } catch (KafkaException | IllegalStateException | IOException e) {
                Pause.ms(PAUSE_MS);
            }
        }
        return null;
    }

    private void process(QueueConsumer consumer, int number, Random random)
            throws IOException, InterruptedException {
        List<Received> received = consumer.receive();
        long receivedNanos = System.nanoTime();
        if (received.isEmpty())
            return;
        Pause.ms(isWriting && random.nextInt(OVERHELD_ONE_IN) == 0 ? OVERHELD_MS : random.nextInt(20));
        List<AcknowledgeType> answers = received.stream().map(_ -> answer(random.nextInt(100))).toList();
        long answeredNanos = System.nanoTime();
        List<Boolean> confirmed = Collections.nCopies(received.size(), false);
        try {
            confirmed = consumer.acknowledge(answers);
        } finally {
            for (int i = 0; i < received.size(); i++)
                add(new QueueDelivery(received.get(i).record(), number, received.get(i).count(),
                        receivedNanos,
                        answers.get(i), answeredNanos, confirmed.get(i)));
        }
    }

    private static AcknowledgeType answer(int percentile) {
        if (percentile < REJECT_PERCENT)
            return AcknowledgeType.REJECT;
        return percentile < REJECT_PERCENT + RELEASE_PERCENT ? AcknowledgeType.RELEASE
                : AcknowledgeType.ACCEPT;
    }

    private void add(QueueDelivery delivery) {
        deliveries.add(delivery);
        if (delivery.isConfirmed())
            settled.count(kindOf(delivery.consumer()).name());
        if (delivery.decides())
            decided.add(delivery.record());
    }

    // ---- the end

    /**
     * Lets the consumers of a healthy cluster finish the queue, and writes their history to a file.
     *
     * @return a sentence for each broken promise
     */
    public List<String> finish(Duration patience, Path file) throws Exception {
        List<String> idle = awaitProgress(patience);
        writers.stop();
        isWriting = false;
        for (Future<?> each : producers)
            each.get();
        long end = System.nanoTime() + patience.toNanos();
        while (!isDrained() && System.nanoTime() < end)
            Pause.ms(PAUSE_MS);
        isConsuming = false;
        for (Future<?> each : consumers)
            each.get();
        readGivenUp();
        Files.write(file, deliveries.stream().map(Object::toString).toList());
        return Stream
                .concat(KeyOrderChecker.check(writers.written(), deliveries, givenUp).stream(), idle.stream())
                .map(each -> "ordered queue, " + each)
                .toList();
    }

    private boolean isDrained() {
        readGivenUp();
        return Stream.concat(writers.written().stream(), deliveries.stream().map(QueueDelivery::record))
                .allMatch(each -> decided.contains(each) || givenUp.contains(each));
    }

    /** Reads the dead letters of the records that have reached the delivery limit. */
    private void readGivenUp() {
        Map<String, Object> settings = settings();
        settings.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
        TopicPartition partition = new TopicPartition(LETTERS, 0);
        try (var letters = new KafkaConsumer<>(settings, new StringDeserializer(),
                new StringDeserializer())) {
            letters.assign(List.of(partition));
            long end = Collections.max(letters.endOffsets(List.of(partition)).values());
            while (letters.position(partition) < end)
                letters.poll(Duration.ofSeconds(1)).forEach(each -> {
                    if (new String(each.headers().lastHeader("__dlq.errors.message").value(), UTF_8)
                            .contains("delivery count"))
                        givenUp.add(KeyedRecord.parse(each.key(), each.value()));
                });
        }
    }

    /** Describes what the clients have done. */
    public String totals() {
        return String.format(Locale.ROOT,
                "written: %s; settled: %s; %,d deliveries, %,d acknowledgements not confirmed, %,d records given up; %s",
                writers.progress(), settled, deliveries.size(),
                deliveries.stream().filter(each -> !each.isConfirmed()).count(), givenUp.size(),
                http.totals());
    }

    @Override
    public void close() {
        isWriting = false;
        isConsuming = false;
        writers.stop();
        threads.shutdownNow();
        http.close();
    }
}
