package io.tidemark.testing.faults.schedules;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.broker.clock.ClusterClock;
import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.Polling;
import io.tidemark.testing.faults.client.ClientProgress;
import io.tidemark.testing.faults.client.HttpRecordsClient;
import io.tidemark.testing.faults.client.KcatWriter;
import io.tidemark.testing.faults.machine.ClusterEndpoint;
import io.tidemark.testing.faults.machine.ClusterUser;
import io.tidemark.testing.faults.machine.FaultWorkload;
import io.tidemark.testing.faults.machine.NodeClocks;
import io.tidemark.testing.faults.schedules.ScheduleChecker.SchedulePromise;
import io.tidemark.testing.faults.schedules.ScheduleChecker.SeenDelivery;
import io.tidemark.testing.faults.schedules.ScheduleChecker.SentChange;
import io.tidemark.testing.faults.schedules.ScheduleSender.WriteOutcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.jspecify.annotations.Nullable;

/** Writes, replaces and cancels schedules, and reads their deliveries. Used by the thread of the run. */
public final class ScheduleWorkload implements AutoCloseable {
    private static final String SCHEDULES = "faults-schedules";
    private static final String TARGET = "faults-scheduled";
    private static final short REPLICAS = 3;
    /** Most delays are short, so that changes race with deliveries. The others outlast a fault. */
    private static final int SHORT_DELAY_MS = 2_000;
    private static final int LONG_DELAY_MS = 20_000;
    private static final int LONG_ONE_IN = 5;
    /** Half of the later changes are sent this close to the due time. */
    private static final int RACE_MS = 40;
    private static final int MAX_VERSIONS = 4;
    /** For how long the reader goes on after the last expected record, to find those that must not come. */
    private static final int AFTERMATH_MS = 3_000;
    /** For how long nodes may go by a clock that has been set right. */
    private static final int CLOCKS_SETTLE_MS = 10_000;
    private static final int POLL_MS = 100;
    /** A longer run has pauses between its ids, which bounds the history. */
    private static final int MAX_IDS_PER_THREAD = 5_000;

    private final ClusterEndpoint cluster;
    private final Random seeds;
    private final long pauseMs;
    private final @Nullable NodeClocks clocks;
    private final HttpRecordsClient http;
    private final List<ScheduleSender> senders;
    private final ClientProgress delivered;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final List<Future<?>> writers = new ArrayList<>();
    private final Queue<SentChange> sent = new ConcurrentLinkedQueue<>();
    private final Queue<ScheduleChange> refused = new ConcurrentLinkedQueue<>();
    /** By partition and offset, so that a record which is read again is no second delivery. */
    private final Map<String, SeenDelivery> seen = new ConcurrentHashMap<>();
    private Future<?> reader = CompletableFuture.completedFuture(null);
    private volatile boolean isWriting = true;
    private volatile boolean isReading = true;

    /** @param clocks null unless faults change them */
    public ScheduleWorkload(ClusterEndpoint cluster, long seed, Duration duration,
            @Nullable NodeClocks clocks) throws IOException {
        KcatWriter kcat = new KcatWriter(cluster.outsideServers());
        this.cluster = cluster;
        seeds = new Random(seed);
        pauseMs = duration.toMillis() / MAX_IDS_PER_THREAD;
        this.clocks = clocks;
        http = new HttpRecordsClient(cluster);
        senders = List.of(new JavaScheduleSender(cluster.clientSettings(ClusterUser.ADMIN)),
                new KcatScheduleSender(kcat), new HttpScheduleSender(http));
        delivered = new ClientProgress(senders.stream().map(ScheduleSender::name).toList());
    }

    /** Returns once a schedule of each sender has been delivered. */
    public void start(Duration patience) throws Exception {
        cluster.createTopics(List.of(new NewTopic(TARGET, FaultWorkload.PARTITIONS, REPLICAS),
                new NewTopic(SCHEDULES, FaultWorkload.PARTITIONS, REPLICAS)
                        .configs(Map.of("scheduler.enable", "true",
                                "cleanup.policy", "compact", "min.cleanable.dirty.ratio", "0.01",
                                "segment.ms", "5000"))));
        reader = threads.submit(this::read);
        for (ScheduleSender sender : senders) {
            for (int thread = 0; thread < sender.threads(); thread++) {
                String prefix = sender.name() + "-" + thread + "-";
                Random random = new Random(seeds.nextLong());
                writers.add(threads.submit(() -> write(sender, prefix, random)));
            }
        }
        if (!delivered.awaitEach(patience).isEmpty())
            throw new IOException("The schedules of a client are not delivered: " + totals());
    }

    private @Nullable Void write(ScheduleSender sender, String prefix, Random random)
            throws IOException, InterruptedException {
        for (int number = 0; isWriting; number++) {
            writeChanges(sender, prefix + number, random);
            Pause.ms(pauseMs + random.nextInt(POLL_MS));
        }
        return null;
    }

    /** A change with an unknown outcome is the last of its id, since it could overtake the next. */
    private void writeChanges(ScheduleSender sender, String id, Random random)
            throws IOException, InterruptedException {
        for (int version = 0; version < MAX_VERSIONS; version++) {
            int delayMs = random.nextInt(random.nextInt(LONG_ONE_IN) == 0 ? LONG_DELAY_MS : SHORT_DELAY_MS);
            long dueMs = System.currentTimeMillis() + delayMs;
            ScheduleChange change = new ScheduleChange(id, version,
                    version > 0 && random.nextBoolean() ? OptionalLong.empty() : OptionalLong.of(dueMs));
            if (!send(sender, change) || change.isCancellation() || random.nextBoolean())
                return;
            long untilDueMs = dueMs - System.currentTimeMillis();
            Pause.ms(delayMs < SHORT_DELAY_MS && random.nextBoolean()
                    ? untilDueMs + random.nextInt(-RACE_MS, RACE_MS) : random.nextInt(SHORT_DELAY_MS));
        }
    }

    /** Returns whether the change was acknowledged. */
    private boolean send(ScheduleSender sender, ScheduleChange change)
            throws IOException, InterruptedException {
        WriteOutcome outcome = sender.send(SCHEDULES, change.id(), change.value(), change.headers(TARGET));
        switch (outcome) {
            case ACKNOWLEDGED ->
                sent.add(new SentChange(change, OptionalLong.of(System.currentTimeMillis())));
            case UNKNOWN -> sent.add(new SentChange(change, OptionalLong.empty()));
            case REFUSED -> refused.add(change);
        }
        return outcome == WriteOutcome.ACKNOWLEDGED;
    }

    private void read() {
        Map<String, Object> settings = cluster.clientSettings(ClusterUser.ADMIN);
        settings.putAll(Map.of("isolation.level", "read_committed", "auto.offset.reset", "earliest",
                "request.timeout.ms", 5_000));
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(settings, new StringDeserializer(),
                new StringDeserializer())) {
            consumer.assign(IntStream.range(0, FaultWorkload.PARTITIONS)
                    .mapToObj(each -> new TopicPartition(TARGET, each)).toList());
            while (isReading)
                consumer.poll(Duration.ofMillis(POLL_MS)).forEach(this::onDelivery);
        }
    }

    private void onDelivery(ConsumerRecord<String, String> record) {
        long sourceOffset = Long
                .parseLong(new String(record.headers().lastHeader("scheduler-offset").value(), UTF_8));
        SeenDelivery delivery = new SeenDelivery(record.key(), Integer.parseInt(record.value()), sourceOffset,
                record.partition(), record.offset(), System.currentTimeMillis());
        if (seen.putIfAbsent(record.partition() + "@" + record.offset(), delivery) == null)
            delivered.count(senderOf(record.key()));
    }

    private static String senderOf(String id) {
        return id.substring(0, id.indexOf('-'));
    }

    /**
     * Waits for the last deliveries of a healthy cluster, and writes the history to a file.
     *
     * @return a sentence for each broken promise
     */
    public List<String> finish(Duration patience, Path file)
            throws IOException, InterruptedException, ExecutionException {
        List<String> idle = delivered.awaitEach(patience);
        isWriting = false;
        for (Future<?> each : writers)
            each.get();
        Pause.ms(sent.stream().mapToLong(each -> each.change().dueMs().orElse(0)).max().orElse(0)
                - System.currentTimeMillis());
        await(patience, () -> !check().broken().contains(SchedulePromise.LOST));
        Pause.ms(AFTERMATH_MS);
        isReading = false;
        reader.get();
        Files.write(file, Stream.of(sent.stream(), refused.stream().map(each -> "Refused: " + each),
                seen.values().stream().sorted(Comparator.comparingLong(SeenDelivery::readMs)))
                .flatMap(lines -> lines.map(Object::toString)).toList());
        return Stream.concat(check().findings().stream(),
                idle.stream().map(each -> "no schedule of " + each + " was delivered after the recovery"))
                .toList();
    }

    private ScheduleChecker check() {
        return new ScheduleChecker(List.copyOf(sent), List.copyOf(seen.values()), this::earliestMs);
    }

    /** Nodes go by the clocks of the majority, and notice only a certain difference. */
    private long earliestMs(long dueMs) {
        if (clocks == null)
            return dueMs;
        return clocks.wereSeveralAhead(dueMs - LONG_DELAY_MS - CLOCKS_SETTLE_MS, dueMs) ? Long.MIN_VALUE
                : dueMs - ClusterClock.MAX_DIFFERENCE_MS;
    }

    private static boolean await(Duration patience, BooleanSupplier condition) throws InterruptedException {
        long end = System.nanoTime() + patience.toNanos();
        for (Polling polling = new Polling(); !condition.getAsBoolean(); polling.pause()) {
            if (System.nanoTime() > end)
                return false;
        }
        return true;
    }

    /** Describes what the clients have done. */
    public String totals() {
        return senders.stream().map(each -> totalsOf(each.name())).collect(Collectors.joining("; "))
                + "; delivered: " + delivered + "; " + http.totals();
    }

    private String totalsOf(String sender) {
        List<SentChange> own = sent.stream().filter(each -> senderOf(each.change().id()).equals(sender))
                .toList();
        List<ScheduleChange> acknowledged = own.stream().filter(each -> each.acknowledgedMs().isPresent())
                .map(SentChange::change).toList();
        return String.format(Locale.ROOT,
                "%s: %,d written, %,d replaced, %,d cancelled, %,d refused, %,d unknown", sender,
                acknowledged.stream().filter(each -> each.version() == 0).count(),
                acknowledged.stream().filter(each -> each.version() > 0 && !each.isCancellation()).count(),
                acknowledged.stream().filter(ScheduleChange::isCancellation).count(),
                refused.stream().filter(each -> senderOf(each.id()).equals(sender)).count(),
                own.size() - acknowledged.size());
    }

    @Override
    public void close() {
        isWriting = false;
        isReading = false;
        threads.shutdownNow();
        senders.forEach(ScheduleSender::close);
        http.close();
    }
}
