package io.tidemark.testing.faults.schedules;

import io.tidemark.broker.clock.ClusterClock;
import io.tidemark.testing.cluster.Command;
import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.Polling;
import io.tidemark.testing.faults.machine.ClusterEndpoint;
import io.tidemark.testing.faults.machine.ClusterUser;
import io.tidemark.testing.faults.machine.FaultWorkload;
import io.tidemark.testing.faults.machine.NodeClocks;
import io.tidemark.testing.faults.schedules.ScheduleChecker.SchedulePromise;
import io.tidemark.testing.faults.schedules.ScheduleChecker.SeenDelivery;
import io.tidemark.testing.faults.schedules.ScheduleChecker.SentChange;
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
    private final List<ScheduleSender> senders;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final List<Future<?>> writers = new ArrayList<>();
    private final Queue<SentChange> sent = new ConcurrentLinkedQueue<>();
    /** By partition and offset, so that a record which is read again is no second delivery. */
    private final Map<String, SeenDelivery> seen = new ConcurrentHashMap<>();
    private Future<?> reader = CompletableFuture.completedFuture(null);
    private volatile boolean isWriting = true;
    private volatile boolean isReading = true;

    /** @param clocks null unless faults change them */
    public ScheduleWorkload(ClusterEndpoint cluster, long seed, Duration duration,
            @Nullable NodeClocks clocks) throws IOException {
        if (!Command.isThere("kcat"))
            throw new IOException("--schedules needs kcat, as in Debian's package of that name");
        this.cluster = cluster;
        seeds = new Random(seed);
        pauseMs = duration.toMillis() / MAX_IDS_PER_THREAD;
        this.clocks = clocks;
        senders = List.of(new JavaScheduleSender(cluster.clientSettings(ClusterUser.ADMIN)),
                new KcatScheduleSender(cluster.outsideServers()));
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
        if (!await(patience, () -> senders.stream().allMatch(each -> deliveriesOf(each) > 0)))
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
            boolean isAcknowledged = sender.send(SCHEDULES, id, change.value(), change.headers(TARGET));
            sent.add(new SentChange(change,
                    isAcknowledged ? OptionalLong.of(System.currentTimeMillis()) : OptionalLong.empty()));
            if (!isAcknowledged || change.isCancellation() || random.nextBoolean())
                return;
            long untilDueMs = dueMs - System.currentTimeMillis();
            Pause.ms(delayMs < SHORT_DELAY_MS && random.nextBoolean()
                    ? untilDueMs + random.nextInt(-RACE_MS, RACE_MS) : random.nextInt(SHORT_DELAY_MS));
        }
    }

    private void read() {
        Map<String, Object> settings = cluster.clientSettings(ClusterUser.ADMIN);
        settings.putAll(Map.of("isolation.level", "read_committed", "auto.offset.reset", "earliest",
                "request.timeout.ms", 5_000));
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(settings, new StringDeserializer(),
                new StringDeserializer())) {
            consumer.assign(IntStream.range(0, FaultWorkload.PARTITIONS)
                    .mapToObj(each -> new TopicPartition(TARGET, each)).toList());
            while (isReading) {
                for (ConsumerRecord<String, String> each : consumer.poll(Duration.ofMillis(POLL_MS)))
                    seen.putIfAbsent(each.partition() + "@" + each.offset(),
                            new SeenDelivery(each.key(), Integer.parseInt(each.value()),
                                    each.partition(), each.offset(), System.currentTimeMillis()));
            }
        }
    }

    /**
     * Waits for the last deliveries of a healthy cluster, and writes the history to a file.
     *
     * @return a sentence for each broken promise
     */
    public List<String> finish(Duration patience, Path file)
            throws IOException, InterruptedException, ExecutionException {
        isWriting = false;
        for (Future<?> each : writers)
            each.get();
        Pause.ms(sent.stream().mapToLong(each -> each.change().dueMs().orElse(0)).max().orElse(0)
                - System.currentTimeMillis());
        await(patience, () -> !check().broken().contains(SchedulePromise.LOST));
        Pause.ms(AFTERMATH_MS);
        isReading = false;
        reader.get();
        Files.write(file,
                Stream.concat(sent.stream(),
                        seen.values().stream().sorted(Comparator.comparingLong(SeenDelivery::readMs)))
                        .map(Object::toString).toList());
        return check().findings();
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

    private long deliveriesOf(ScheduleSender sender) {
        return seen.values().stream().filter(each -> each.id().startsWith(sender.name() + "-")).count();
    }

    /** Describes what the clients have done. */
    public String totals() {
        List<ScheduleChange> acknowledged = sent.stream().filter(each -> each.acknowledgedMs().isPresent())
                .map(SentChange::change).toList();
        return String.format(Locale.ROOT,
                "%,d written, %,d replaced, %,d cancelled, %,d writes with an unknown outcome; delivered: %s",
                acknowledged.stream().filter(each -> each.version() == 0).count(),
                acknowledged.stream().filter(each -> each.version() > 0 && !each.isCancellation()).count(),
                acknowledged.stream().filter(ScheduleChange::isCancellation).count(),
                sent.stream().filter(each -> each.acknowledgedMs().isEmpty()).count(),
                senders.stream()
                        .map(each -> String.format(Locale.ROOT, "%,d of %s", deliveriesOf(each), each.name()))
                        .collect(Collectors.joining(", ")));
    }

    @Override
    public void close() {
        isWriting = false;
        isReading = false;
        threads.shutdownNow();
        senders.forEach(ScheduleSender::close);
    }
}
