package io.tidemark.testing.faults.registry;

import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.faults.machine.ClusterEndpoint;
import io.tidemark.testing.faults.registry.RegistryOperation.Entry;
import io.tidemark.testing.faults.registry.RegistryOperation.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A client for each node's registry, all at work at once. Used by the thread of the run. */
public final class RegistryWorkload implements AutoCloseable {
    private static final int SHARED_SUBJECTS = 4;
    private static final int DELETES_EVERY = 5;
    private static final int MIN_PAUSE_MS = 100;
    /** A longer run has longer pauses, which bounds the history and the final reads. */
    private static final int MAX_ROUNDS = 2_000;

    private final RecordedRegistry registry;
    private final int nodes;
    private final long pauseMs;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final List<Future<?>> clients = new ArrayList<>();
    private final AtomicInteger registrations = new AtomicInteger();
    /** For each node, registrations that it has not yet been asked for, the newest last. */
    private final List<BlockingDeque<Entry>> unread = new ArrayList<>();
    private volatile boolean isStopping;

    public RegistryWorkload(int nodes, ClusterEndpoint cluster, Duration duration) {
        this.nodes = nodes;
        registry = new RecordedRegistry(cluster);
        pauseMs = Math.max(MIN_PAUSE_MS, duration.toMillis() / MAX_ROUNDS);
        for (int node = 1; node <= nodes; node++)
            unread.add(new LinkedBlockingDeque<>());
    }

    /** Starts the clients, after a first registration has created the registry's topic. */
    public void start(Duration patience) throws IOException, InterruptedException {
        if (!isAnswered(1, Kind.REGISTER, entry("first", "first"), patience))
            throw new IOException("The schema registry does not answer: " + registry.history().getLast());
        IntStream.rangeClosed(1, nodes).forEach(node -> {
            repeat(() -> write(node));
            repeat(() -> readNewest(node));
        });
    }

    private interface Step {
        void run() throws InterruptedException;
    }

    private void repeat(Step step) {
        clients.add(threads.submit(() -> {
            while (!isStopping)
                step.run();
            return null;
        }));
    }

    /** Each schema of a shared subject is registered twice, usually on two nodes at the same time. */
    private void write(int node) throws InterruptedException {
        // The pauses of all clients end together.
        Pause.ms(pauseMs - System.currentTimeMillis() % pauseMs);
        int number = registrations.getAndIncrement();
        int shared = number / 2;
        Entry kept = register(node, entry("shared-" + shared % SHARED_SUBJECTS, "s" + shared));
        if (kept == null || number % DELETES_EVERY != 0)
            return;
        registry.call(node, Kind.SOFT_DELETE, kept);
        Entry brief = register(node, entry("brief-" + number, "b" + number));
        if (brief != null && registry.call(node, Kind.SOFT_DELETE, brief).isOk())
            registry.call(node, Kind.HARD_DELETE, brief);
    }

    /** The schema has the form in which the registry stores it. Any two are compatible. */
    private static Entry entry(String subject, String field) {
        return new Entry(subject, 0, 0, """
                {"type":"record","name":"R","fields":[{"name":"%s","type":"int","default":0}]}"""
                .formatted(field));
    }

    private @Nullable Entry register(int node, Entry entry) throws InterruptedException {
        RegistryOperation result = registry.call(node, Kind.REGISTER, entry);
        if (!result.isOk())
            return null;
        unread.forEach(each -> each.add(result.entry()));
        return result.entry();
    }

    /** Reads right after an acknowledgement, when the node is most likely to lag. */
    private void readNewest(int node) throws InterruptedException {
        Entry entry = unread.get(node - 1).pollLast(MIN_PAUSE_MS, TimeUnit.MILLISECONDS);
        if (entry != null)
            registry.call(node, entry.id() % 2 == 0 ? Kind.READ_ID : Kind.READ_VERSION, entry);
    }

    /** Waits for the calls that are under way. */
    public void stop() throws InterruptedException, ExecutionException {
        isStopping = true;
        for (Future<?> each : clients)
            each.get();
    }

    /**
     * Registers once more on each node of a healthy cluster, and reads every acknowledged registration there.
     *
     * @return a sentence for each node that has left a call unanswered for as long as {@code patience}
     */
    public List<String> readAll(Duration patience) throws InterruptedException {
        List<Entry> acknowledged = succeeded(Kind.REGISTER).distinct().toList();
        List<String> failures = new ArrayList<>();
        for (int node = 1; node <= nodes; node++) {
            boolean answers = isAnswered(node, Kind.REGISTER, entry("last", "last" + node), patience);
            for (Entry each : acknowledged)
                answers = answers && isAnswered(node, Kind.READ_ID, each, patience)
                        && isAnswered(node, Kind.READ_VERSION, each, patience);
            if (!answers)
                failures.add("the schema registry has not recovered: " + registry.history().getLast());
        }
        return failures;
    }

    private boolean isAnswered(int node, Kind kind, Entry entry, Duration patience)
            throws InterruptedException {
        long end = System.nanoTime() + patience.toNanos();
        while (registry.call(node, kind, entry).isUnknown()) {
            if (System.nanoTime() > end)
                return false;
            Pause.ms(MIN_PAUSE_MS);
        }
        return true;
    }

    private Stream<Entry> succeeded(Kind... kinds) {
        return registry.history().stream().filter(each -> each.isOk() && List.of(kinds).contains(each.kind()))
                .map(RegistryOperation::entry);
    }

    /** Writes the history to a file, and returns a sentence for each promise that it breaks. */
    public List<String> check(Path file) throws IOException {
        List<RegistryOperation> history = registry.history();
        Files.write(file, history.stream().map(Object::toString).toList());
        return RegistryChecker.check(history);
    }

    /** Describes what the clients have done. */
    public String totals() {
        return String.format(Locale.ROOT,
                "%,d registrations, %,d deletions, %,d reads, %,d calls with an unknown outcome",
                succeeded(Kind.REGISTER).count(), succeeded(Kind.SOFT_DELETE, Kind.HARD_DELETE).count(),
                succeeded(Kind.READ_ID, Kind.READ_VERSION).count(),
                registry.history().stream().filter(RegistryOperation::isUnknown).count());
    }

    @Override
    public void close() {
        isStopping = true;
        threads.shutdownNow();
        registry.close();
    }
}
