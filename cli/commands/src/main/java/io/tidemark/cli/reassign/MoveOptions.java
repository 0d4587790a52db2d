package io.tidemark.cli.reassign;

import io.tidemark.cli.Converters;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The options of all commands that move replicas. */
public final class MoveOptions {
    /** How many partitions are copied at once without {@code --at-once}. */
    private static final int DEFAULT_AT_ONCE = 20;

    /** The same for large partitions, of which each adds to the records that a follower gets at once. */
    private static final int CONSIDERATE_AT_ONCE = 4;

    @Option(names = "--throttle", paramLabel = "SIZE", converter = Converters.ToSize.class, description = "The replication throttle of each broker per second, such as 50MB.")
    private @Nullable Long throttle;

    @Option(names = "--at-once", paramLabel = "N", description = "How many partitions are copied at the same time (default: "
            + DEFAULT_AT_ONCE + ").")
    private @Nullable Integer atOnce;

    @Option(names = "--detach", description = "Start all moves at once, and do not wait for completion.")
    private boolean isDetached;

    @Option(names = "--dry-run", description = "Show what would move; change nothing.")
    private boolean isDryRun;

    @Option(names = "--json", description = "One JSON object per line: each partition that moves, then the outcome.")
    private boolean isJson;

    /** Checks the values. */
    public void check(CommandLine commandLine) {
        if (atOnce != null && atOnce < 1)
            throw new ParameterException(commandLine, "--at-once must be at least 1");
        if (throttle != null && throttle < 1)
            throw new ParameterException(commandLine, "--throttle must be at least 1 byte per second");
    }

    /** The limit of each broker in bytes per second; null for none. */
    public @Nullable Long throttle() {
        return throttle;
    }

    int atOnce() {
        return atOnce == null ? DEFAULT_AT_ONCE : atOnce;
    }

    /** How many large partitions are copied at once by a command that is considerate of clients. */
    int largeAtOnce() {
        return atOnce == null ? CONSIDERATE_AT_ONCE : atOnce;
    }

    boolean isDetached() {
        return isDetached;
    }

    public boolean isDryRun() {
        return isDryRun;
    }

    public boolean isJson() {
        return isJson;
    }

    /** Whether the command ends when all has moved, and its output is for people. */
    public boolean showsNextStep() {
        return !isDryRun && !isDetached && !isJson;
    }
}
