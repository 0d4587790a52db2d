package io.tidemark.deploy.junit;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/** Repeats an attempt while it throws an {@link IOException}, until the timeout or until a node crashes. */
record BoundedWait(List<TidemarkNode> nodes, Duration timeout) {
    private static final long PAUSE_MS = 50;

    interface RepeatedQuery<T> {
        T get() throws IOException;
    }

    interface RepeatedCheck {
        void run() throws IOException;
    }

    /** Fails the current attempt unless the condition holds. */
    static void require(boolean condition, String obstacle) throws IOException {
        if (!condition)
            throw new IOException(obstacle);
    }

    void until(String goal, RepeatedCheck check) {
        result(goal, () -> {
            check.run();
            return true;
        });
    }

    <T> T result(String goal, RepeatedQuery<T> query) {
        long beganNanos = System.nanoTime();
        while (true) {
            nodes.forEach(TidemarkNode::requireNotCrashed);
            try {
                return query.get();
            } catch (IOException obstacle) {
                if (Duration.ofNanos(System.nanoTime() - beganNanos).compareTo(timeout) >= 0)
                    throw new IllegalStateException("Timed out after " + timeout.toMillis()
                            + " ms waiting until "
                            + goal + ": " + obstacle.getMessage()
                            + nodes.stream().map(TidemarkNode::endOfLog).collect(Collectors.joining()),
                            obstacle);
            }
            try {
                Thread.sleep(PAUSE_MS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("Interrupted while waiting until " + goal, e);
            }
        }
    }
}
