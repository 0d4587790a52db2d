package io.tidemark.testing.faults.machine;

import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.ServerProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The processes of the workload: one for each of its parts, spread over the machines for clients. Each writes a history
 * of its own and ends with this process. Thread-safe.
 */
public final class ClientProcesses implements AutoCloseable {
    /** How many client numbers a process has. */
    private static final int NUMBERS = 10_000;

    /** The most processes of a run: each has a file, and the checker has all of them open. */
    private static final int MAX_STARTS = 900;

    private static final int POLL_MS = 500;

    /** Prints FILE:SIZE for each file. */
    private static final String SIZES = "for file; do stat -c %n:%s \"$file\" 2> /dev/null || echo \"$file:0\"; done";

    /** Prints each argument FILE:SIZE whose history has no confirmed or received record after that size. */
    static final String IDLE = """
            for each; do
              tail -c "+$((${each##*:} + 1))" "${each%:*}" 2> /dev/null |
                grep -qE '"result":"ok".*("send":|"records":\\[[0-9])' || echo "$each"
            done
            """;

    private static final Duration ENDS_WITHIN = Duration.ofMinutes(1);
    private static final Duration READS_WITHIN = Duration.ofSeconds(150);

    /** A part of the workload, and the process that runs it now. */
    private static final class Part {
        private final FaultWorkload workload;
        private final int machine;
        private final String name;
        private ServerProcess process;
        private Path history;

        Part(FaultWorkload workload, int machine, String name, ServerProcess process, Path history) {
            this.workload = workload;
            this.machine = machine;
            this.name = name;
            this.process = process;
            this.history = history;
        }
    }

    private final Machines machines;
    private final Path histories;
    private final Path output;
    private final List<FaultWorkload> workloads;
    private final long seed;
    private final List<Part> parts = new ArrayList<>();
    private final List<Path> written = new ArrayList<>();
    private @Nullable UUID schema;
    private int starts;

    /** @param output the file for the output of all processes */
    public ClientProcesses(Machines machines, List<FaultWorkload> workloads, Path output, long seed) {
        this.machines = machines;
        this.histories = machines.shared().resolve("history");
        this.output = output;
        this.workloads = List.copyOf(workloads);
        this.seed = seed;
    }

    /** Starts a process for each workload. Their records name the schema, if there is one. */
    public synchronized void start(@Nullable UUID valueSchema) throws IOException {
        schema = valueSchema;
        machines.shell(firstMachine(), "mkdir \"$1\"", histories);
        for (FaultWorkload workload : workloads) {
            int machine = firstMachine() + parts.size() % machines.clientMachines();
            String name = workload.option() + "-" + (parts.size() + 1);
            parts.add(new Part(workload, machine, name, launch(workload, machine, name), written.getLast()));
        }
    }

    private int firstMachine() {
        return machines.nodes() + 1;
    }

    /**
     * Waits until each workload has had a further record confirmed, or has received one. An empty poll is no progress.
     *
     * @return the workloads that have made none within {@code patience}
     */
    public List<String> awaitProgress(Duration patience) throws IOException, InterruptedException {
        return awaitProgress(_ -> true, patience);
    }

    /** Waits for the progress of some workloads, as long as a recovery may take. Returns a sentence if one makes none. */
    public Optional<String> awaitService(Predicate<FaultWorkload> isAwaited)
            throws IOException, InterruptedException {
        List<String> idle = awaitProgress(isAwaited, ClusterHealth.RECOVERS_WITHIN);
        return idle.isEmpty() ? Optional.empty()
                : Optional.of("the workloads " + idle + " have made no progress within "
                        + ClusterHealth.RECOVERS_WITHIN.toSeconds() + " s; see clients.txt");
    }

    private synchronized List<String> awaitProgress(Predicate<FaultWorkload> isAwaited, Duration patience)
            throws IOException, InterruptedException {
        long end = System.nanoTime() + patience.toNanos();
        String idle = machines.shell(firstMachine(), SIZES,
                parts.stream().filter(each -> isAwaited.test(each.workload)).map(each -> each.history)
                        .toArray());
        while (!idle.isEmpty() && System.nanoTime() < end) {
            Pause.ms(POLL_MS);
            idle = machines.shell(firstMachine(), IDLE, idle.lines().toArray());
        }
        String stillIdle = idle;
        return parts.stream().filter(each -> stillIdle.contains(each.history + ":"))
                .map(each -> each.workload.option()).toList();
    }

    /** Moves the histories from the machines into a directory of this one. */
    public synchronized void collectHistories(Path target) throws IOException {
        if (!written.isEmpty())
            machines.collect(firstMachine(), histories, target);
        written.clear();
    }

    /** The number of processes that run at a time. */
    public synchronized int count() {
        return parts.size();
    }

    /** Sends SIGKILL to a process, and starts another one in its place. */
    public synchronized void replace(int index) throws Exception {
        Part part = parts.get(index);
        part.process.kill();
        part.process = launch(part.workload, part.machine, part.name);
        part.history = written.getLast();
    }

    private ServerProcess launch(FaultWorkload workload, int machine, String name) throws IOException {
        List<String> words = new ArrayList<>(List.of("client", "--workload", workload.clients(), "--clients",
                String.valueOf(workload.clientCount()), "--name", name, "--seed", String.valueOf(seed)));
        if (workload == FaultWorkload.ACKS_ONE)
            words.addAll(List.of("--acks", "1"));
        if (schema != null)
            words.addAll(List.of("--schema", schema.toString()));
        ClusterEndpoint cluster = workload == FaultWorkload.MIRRORED ? machines.peer().endpoint()
                : machines.endpoint();
        ClusterUser user = workload == FaultWorkload.SHARE ? ClusterUser.WORKER : ClusterUser.APPLICATION;
        return launch(machine, name, workload.topics(workloads), cluster.command(user, words));
    }

    private ServerProcess launch(int machine, String name, List<String> topics, List<String> words)
            throws IOException {
        if (++starts > MAX_STARTS)
            throw new IOException("more than " + MAX_STARTS + " client processes were started");
        List<String> command = new ArrayList<>(
                List.of("verify"));
        command.addAll(words);
        Path history = histories.resolve(name + "-" + starts + ".jsonl");
        written.add(history);
        command.addAll(List.of("--topics", String.join(",", topics), "--history", history.toString(),
                "--first-client",
                String.valueOf(starts * NUMBERS)));
        return machines.start(machine, command, output);
    }

    /**
     * Asks all processes to end, and waits for them.
     *
     * @return a sentence for each that failed
     */
    public synchronized List<String> stop() throws IOException, InterruptedException {
        List<String> failures = new ArrayList<>();
        for (Part each : parts)
            each.process.closeInput();
        for (Part each : parts) {
            if (!each.process.endsWithin(ENDS_WITHIN))
                failures.add("the clients " + each.name + " failed to stop");
            else if (each.process.exitCode() != 0)
                failures.add("the clients " + each.name + " exited with " + each.process.exitCode()
                        + "; see " + output.getFileName());
        }
        close();
        return failures;
    }

    /**
     * Reads everything that was written, from the first record to the last.
     *
     * @return whether the end of each partition was reached
     */
    public synchronized boolean readAll() throws IOException, InterruptedException {
        ServerProcess reader = launch(firstMachine(), "final",
                FaultTopics.readable(workloads),
                machines.endpoint().command(ClusterUser.ADMIN, List.of("final-read")));
        try {
            return reader.endsWithin(READS_WITHIN) && reader.exitCode() == 0;
        } finally {
            reader.close();
        }
    }

    @Override
    public synchronized void close() {
        for (Part each : parts)
            each.process.close();
        parts.clear();
    }
}
