package io.tidemark.testing.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** One process of a cluster: started, hung, let go on, asked to end, killed. What it says goes to a file. */
public final class ServerProcess implements AutoCloseable {
    private static final Duration ENDS_WITHIN = Duration.ofSeconds(60);
    /** For what a process is to bring about beside those of other tests. */
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    /** Sends a signal, such as STOP, to a process that does not run on this machine. */
    public interface RemoteSignals {
        void send(String name);
    }

    private final Process process;
    private final @Nullable RemoteSignals remote;
    private final Path output;

    private ServerProcess(Process process, @Nullable RemoteSignals remote, Path output) {
        this.process = process;
        this.remote = remote;
        this.output = output;
    }

    /** Starts a process whose output is added to a file. */
    public static ServerProcess start(List<String> command, Map<String, String> environment, Path output)
            throws IOException {
        Files.writeString(output, "--- " + command.getLast() + "\n", StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()));
        builder.environment().keySet().removeAll(List.of("TIDEMARK_DEBUG", "JAVA_TOOL_OPTIONS"));
        builder.environment().putAll(environment);
        return new ServerProcess(builder.start(), null, output);
    }

    /** Wraps a process that runs elsewhere, and whose output arrives in a file of this machine. */
    public static ServerProcess remote(Process process, RemoteSignals signals, Path output) {
        return new ServerProcess(process, signals, output);
    }

    public long pid() {
        return process.pid();
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /** All that it and those before it in its place have said. */
    public String output() throws IOException {
        return Files.readString(output);
    }

    /** SIGSTOP: it hangs, with all its connections open. */
    public void hang() throws Exception {
        signal("STOP");
    }

    /** SIGCONT. */
    public void goOn() throws Exception {
        signal("CONT");
    }

    /** The exit code of a process that has ended. */
    public int exitCode() {
        return process.exitValue();
    }

    /** SIGKILL, and waits until it is gone. */
    public void kill() throws Exception {
        process.destroyForcibly();
        awaitEnd();
    }

    /** SIGTERM, and waits until it has ended. Its exit code. */
    public int terminate() throws Exception {
        process.destroy();
        return awaitEnd();
    }

    /** SIGTERM, and SIGKILL where it has not ended after {@code patience}. */
    public void terminate(Duration patience) throws Exception {
        process.destroy();
        if (!endsWithin(patience))
            kill();
    }

    /** Closes its standard input. */
    public void closeInput() throws IOException {
        process.getOutputStream().close();
    }

    /** Waits for its end; returns whether it has ended. */
    public boolean endsWithin(Duration patience) throws InterruptedException {
        return process.waitFor(patience.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Waits until it has ended by itself. Its exit code. */
    public int awaitEnd() throws Exception {
        if (!process.waitFor(ENDS_WITHIN.toSeconds(), TimeUnit.SECONDS))
            throw new AssertionError("process " + pid() + " does not end; it said:\n" + output());
        return process.exitValue();
    }

    private void signal(String name) throws Exception {
        if (remote != null) {
            remote.send(name);
            return;
        }
        // Every shell has kill built in, but a minimal system lacks the program.
        Process kill = new ProcessBuilder("sh", "-c", "kill -s " + name + " " + pid()).inheritIO().start();
        if (kill.waitFor() != 0)
            throw new AssertionError("process " + pid() + " did not take SIG" + name);
    }

    /** Waits for something that this process is to bring about. */
    public void await(String what, BooleanSupplier condition) throws Exception {
        long end = System.nanoTime() + PATIENCE.toNanos();
        Polling polling = new Polling();
        while (!condition.getAsBoolean()) {
            if (!isAlive() || System.nanoTime() > end)
                throw new AssertionError(
                        (isAlive() ? "Timed out waiting until " : "The process exited before ") + what
                                + "; it said:\n" + output());
            polling.pause();
        }
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
