package io.tidemark.deploy.junit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A node that is both broker and controller. It keeps its ports and its data through restarts. Thread-safe. */
public final class TidemarkNode {
    private static final int REPORTED_LOG_LINES = 30;

    private enum RunState {
        RUNNING, PAUSED, DOWN
    }

    private final NodeLayout layout;
    private final ProcessBuilder command;
    private final Reaper reaper;
    private final BoundedWait wait;
    /** The state that the test has asked for, which a crash does not change. */
    private volatile RunState state = RunState.DOWN;
    private volatile @Nullable Process process;

    TidemarkNode(NodeLayout layout, ProcessBuilder command, Reaper reaper, BoundedWait wait) {
        this.layout = layout;
        this.command = command;
        this.reaper = reaper;
        this.wait = wait;
    }

    public int id() {
        return layout.id();
    }

    /** The host and port for Kafka's clients. */
    public String address() {
        return NodeLayout.address(layout.clientPort());
    }

    public String schemaRegistryUrl() {
        return layout.registryUrl();
    }

    /** Whether the node is neither down nor paused. */
    public boolean isRunning() {
        return state == RunState.RUNNING && process().isAlive();
    }

    /** Ends the process with SIGKILL, like a crash: its connections close. Does nothing if the node is down. */
    public synchronized void kill() {
        state = RunState.DOWN;
        if (process != null)
            reaper.kill(process);
    }

    /** Shuts the node down with SIGTERM: it hands its partitions over first. Does nothing if the node is down. */
    public synchronized void stop() {
        resume();
        state = RunState.DOWN;
        process().destroy();
        try {
            wait.until(this + " has stopped",
                    () -> BoundedWait.require(!process().isAlive(), "it is still running"));
        } finally {
            kill();
        }
    }

    /** Freezes the process with SIGSTOP, like a machine that hangs: its connections stay open, without responses. */
    public synchronized void pause() {
        signal("STOP");
        state = RunState.PAUSED;
    }

    /** Lets a paused node continue. Does nothing to any other. */
    public synchronized void resume() {
        if (state == RunState.PAUSED) {
            signal("CONT");
            state = RunState.RUNNING;
        }
    }

    /**
     * Stops the node unless it is down, starts it, and waits until its process responds. Catching up may need other
     * nodes, so {@link TidemarkExtension#awaitHealthy} waits for that.
     */
    public synchronized void restart() {
        stop();
        run();
        wait.until(this + " responds", () -> client().checkHealth("live"));
    }

    /** Everything that the node has logged, through all restarts. */
    public String log() {
        try {
            return new String(Files.readAllBytes(layout.log()), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("Failed to read the log of " + this, e);
        }
    }

    @Override
    public String toString() {
        return "node " + id();
    }

    /** Resumes or starts the process as needed, without waiting. */
    synchronized void run() {
        resume();
        if (isRunning())
            return;
        try {
            process = reaper.start(command);
            state = RunState.RUNNING;
        } catch (IOException e) {
            throw new UncheckedIOException("Failed to start " + this, e);
        }
    }

    MinimalClient client() {
        return new MinimalClient(layout);
    }

    void requireNotCrashed() {
        // Another thread may restart the node meanwhile, so the process is compared again after the state.
        Process seen = process;
        if (seen != null && !seen.isAlive() && state != RunState.DOWN && seen.equals(process))
            throw new IllegalStateException("Node " + id() + " exited with code " + seen.exitValue() + "."
                    + InstalledDistribution.remedyFor(log()) + endOfLog());
    }

    String endOfLog() {
        List<String> lines = log().lines().toList();
        return "\n\nThe log of " + this + " ends with:\n" + String.join("\n",
                lines.subList(Math.max(0, lines.size() - REPORTED_LOG_LINES), lines.size()));
    }

    private void signal(String name) {
        if (!process().isAlive())
            throw new IllegalStateException("Node " + id() + " is down; restart it first");
        try {
            Process kill = Bash.script("kill -s \"$1\" \"$2\"", name, Long.toString(process().pid())).start();
            if (Bash.awaitExit(kill) != 0)
                throw new IOException("kill exited with code " + kill.exitValue());
        } catch (IOException e) {
            throw new UncheckedIOException("Failed to send SIG" + name + " to " + this, e);
        }
    }

    private Process process() {
        return Objects.requireNonNull(process);
    }
}
