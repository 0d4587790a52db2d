package io.tidemark.cli;

import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.port.Clock;
import java.io.PrintWriter;
import java.util.concurrent.TimeUnit;

/**
 * Shows the progress of a long command on stderr: on a terminal one line that is rewritten, otherwise a new line now
 * and then. Owned by the command's main thread.
 */
public final class Progress implements AutoCloseable {
    private static final long REWRITE_MS = 200;
    private static final long NEW_LINE_MS = 10_000;
    private static final String ERASE_LINE = "\r\u001b[K";

    private final PrintWriter err;
    private final Clock clock;
    private final boolean isTerminal;
    private long nextNanos;
    private boolean isLineOpen;

    public Progress(PrintWriter err, Clock clock) {
        this(err, clock, Terminal.isErr());
    }

    Progress(PrintWriter err, Clock clock, boolean isTerminal) {
        this.err = err;
        this.clock = clock;
        this.isTerminal = isTerminal;
        nextNanos = clock.monotonicNanos();
    }

    /** Shows the current state, unless another one was shown a moment ago. */
    public void update(String state) {
        long now = clock.monotonicNanos();
        if (now - nextNanos < 0)
            return;
        nextNanos = now + TimeUnit.MILLISECONDS.toNanos(isTerminal ? REWRITE_MS : NEW_LINE_MS);
        String text = ConsoleText.sanitize(state);
        if (isTerminal)
            err.print(ERASE_LINE + text);
        else
            err.println(text);
        err.flush();
        isLineOpen = isTerminal;
    }

    /** Removes the line from a terminal, so that the command's result can take its place. */
    public void erase() {
        if (isLineOpen)
            err.print(ERASE_LINE);
        err.flush();
        isLineOpen = false;
    }

    @Override
    public void close() {
        erase();
    }
}
