package io.tidemark.testing.faults.saturation;

import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.flood.Flood;
import io.tidemark.testing.cluster.flood.FloodClient;
import io.tidemark.testing.cluster.flood.FloodCounts;
import io.tidemark.testing.cluster.flood.FloodProcess;
import io.tidemark.testing.cluster.liveness.Disruptions;
import io.tidemark.testing.faults.machine.ClusterHealth;
import io.tidemark.testing.faults.machine.FaultTopics;
import io.tidemark.testing.faults.machine.Machines;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/**
 * Sends floods, one after the other. Each is read back, and deleted before the next, which bounds the use of the disks.
 * Owned by the run's thread, except between {@link #start} and {@link #stop}, when a thread of its own sends.
 */
public final class SaturatingLoad implements AutoCloseable {
    /** With these settings, nodes remove the segments of deleted records within a second. */
    public static final String SETTINGS = "log.retention.check.interval.ms=500\n";

    private static final int WRITERS = 8;
    private static final int RECORD_BYTES = 10_000;
    private static final int FLOOD_MB = 1_000;
    /** The disks that faults can fill have 1 GiB, except those of a profile. */
    private static final int SMALL_FLOOD_MB = 300;
    /** The writers are killed when a node stores this many floods. */
    private static final int DISK_FACTOR = 2;
    private static final Duration SENDING = Duration.ofSeconds(10);
    private static final int RETRY_MS = 200;

    private final Machines machines;
    private final SaturatedTopic topic;
    private final FloodProcess writers;
    private final int floodMb;
    private final BiConsumer<String, String> coverage;
    private final ExecutorService thread = Executors
            .newSingleThreadExecutor(Thread.ofPlatform().daemon().factory());
    private volatile boolean hasFaults;
    private @Nullable Future<List<String>> background;
    private FloodCounts counts = FloodCounts.NONE;
    private int floods;
    private int killedFloods;

    /**
     * Installs librdkafka if necessary.
     *
     * @param directory gets the writers' output
     * @param coverage takes a heading and its figures
     */
    public SaturatingLoad(Machines machines, Path directory, BiConsumer<String, String> coverage)
            throws IOException, InterruptedException {
        this.machines = machines;
        this.coverage = coverage;
        topic = new SaturatedTopic(machines);
        writers = new FloodProcess(FloodClient.LIBRDKAFKA.program(), machines.endpoint().outsideServers(),
                directory);
        floodMb = machines.hasDisks() && machines.limits().isEmpty() ? SMALL_FLOOD_MB : FLOOD_MB;
    }

    /** Creates the topic, and sends floods while no fault is injected. Returns a sentence for each broken rule. */
    public List<String> checkLiveness(Duration duration) throws Exception {
        topic.create();
        Disruptions before = machines.disruptions();
        long end = System.nanoTime() + duration.toNanos();
        List<String> findings = sendWhile(() -> System.nanoTime() < end);
        Disruptions disruptions = machines.disruptions().since(before);
        findings.addAll(SaturationRules.withoutFaults(counts, disruptions));
        coverage.accept("Saturating load without faults", totals() + "; " + disruptions);
        return findings;
    }

    /** Sends floods in the background, while the caller injects faults. */
    public void start() {
        hasFaults = true;
        background = thread.submit(() -> sendWhile(() -> hasFaults));
    }

    /** Waits for the current flood, once all faults have ended. Returns a sentence for each broken rule. */
    public List<String> stop() throws ExecutionException, InterruptedException {
        hasFaults = false;
        List<String> findings = Objects.requireNonNull(background).get();
        findings.addAll(SaturationRules.withFaults(counts));
        coverage.accept("Saturating load with faults", totals());
        return findings;
    }

    private String totals() {
        return counts
                + (killedFloods == 0 ? "" : "; floods ended at the limit of time or disk: " + killedFloods);
    }

    private List<String> sendWhile(BooleanSupplier goesOn) throws Exception {
        counts = FloodCounts.NONE;
        killedFloods = 0;
        List<String> findings = new ArrayList<>();
        try {
            do {
                sendFlood();
            } while (goesOn.getAsBoolean());
        } catch (ExecutionException | KafkaException e) {
            findings.add("failed to read or delete the records of the saturating writers: " + e.getMessage());
        }
        return findings;
    }

    private void sendFlood() throws Exception {
        if (floods > 0)
            retrying(this::makeRoom);
        Flood flood = new Flood(FaultTopics.SATURATED, floods++, WRITERS, RECORD_BYTES,
                floodMb * (1_000_000 / RECORD_BYTES), Flood.UNLIMITED, SENDING);
        FloodProcess.Written written = writers.write(flood, ClusterHealth.RECOVERS_WITHIN,
                this::isAtDiskLimit);
        if (written.ending() != FloodProcess.Ending.FINISHED)
            killedFloods++;
        counts = counts.plus(retrying(() -> topic.audit(flood, written.ledger())));
    }

    /** A node with a fault may keep its segments, so the load goes on without it. */
    private long makeRoom() throws IOException, ExecutionException, InterruptedException {
        long start = topic.deleteRecords();
        if (topic.nodesAbove(floodMb / 2) > (hasFaults ? 1 : 0) || isAtDiskLimit())
            throw new KafkaException("the segments below offset " + start + " are still on the disks");
        return start;
    }

    private boolean isAtDiskLimit() throws IOException {
        return topic.nodesAbove(DISK_FACTOR * floodMb) > 0;
    }

    /** Repeats an operation while there are faults, and for as long as a recovery may take after them. */
    private <T> T retrying(Callable<T> operation) throws Exception {
        long sinceNanos = System.nanoTime();
        while (true) {
            boolean hadFaults = hasFaults;
            try {
                return operation.call();
            } catch (ExecutionException | KafkaException e) {
                if (hadFaults)
                    sinceNanos = System.nanoTime();
                if (System.nanoTime() - sinceNanos > ClusterHealth.RECOVERS_WITHIN.toNanos())
                    throw e;
                Pause.ms(RETRY_MS);
            }
        }
    }

    @Override
    public void close() {
        hasFaults = false;
        thread.shutdownNow();
        thread.close();
        writers.close();
    }
}
