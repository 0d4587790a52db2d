package io.tidemark.testing.bench.counts;

import com.sun.security.auth.module.UnixSystem;
import io.tidemark.testing.cluster.Pause;
import io.tidemark.testing.cluster.SystemCommand;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Counts the system calls of some threads with {@code strace}, which slows them down. */
public final class SystemCalls implements AutoCloseable {
    private static final int POLL_MS = 10;
    private static final int MAX_POLLS = 6_000;

    private final Process strace;

    private SystemCalls(Process strace) {
        this.strace = strace;
    }

    /** Only root may trace a process that it has not started itself, on most systems. */
    public static boolean canBeCounted() {
        return new UnixSystem().getUid() == 0
                && SystemCommand.failureOf(List.of("strace", "-c", "true")) == null;
    }

    /** Begins to count for the threads with these directories in {@code /proc}. */
    static SystemCalls of(Collection<Path> threads) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(
                List.of("strace", "-qq", "--summary-only", "--summary-columns=calls,name"));
        threads.forEach(thread -> command.add("--attach=" + thread.getFileName()));
        SystemCalls calls = new SystemCalls(new ProcessBuilder(command).redirectErrorStream(true).start());
        for (Path thread : threads)
            calls.awaitTraced(thread);
        return calls;
    }

    private void awaitTraced(Path thread) throws IOException, InterruptedException {
        for (int poll = 0; Files.readString(thread.resolve("status")).contains("TracerPid:\t0\n"); poll++) {
            if (poll == MAX_POLLS || !strace.isAlive())
                throw new IOException("Failed to trace " + thread + ": " + stop());
            Pause.ms(POLL_MS);
        }
    }

    /** Stops counting, and returns the number of calls by their names. */
    Map<String, Long> finish() throws IOException {
        String summary = stop();
        Map<String, Long> calls = new TreeMap<>();
        summary.lines().map(line -> line.strip().split(" +"))
                .filter(words -> words.length == 2 && words[0].matches("\\d+"))
                .forEach(words -> calls.put(words[1], Long.parseLong(words[0])));
        if (calls.remove("total") == null)
            throw new IOException("strace printed no summary: " + summary);
        return calls;
    }

    /** Signals the handle, since {@link Process#destroy} would close the output. */
    private String stop() throws IOException {
        strace.toHandle().destroy();
        return new String(strace.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        strace.destroyForcibly().onExit().join();
    }
}
