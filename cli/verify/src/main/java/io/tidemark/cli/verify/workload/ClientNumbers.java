package io.tidemark.cli.verify.workload;

import java.util.concurrent.atomic.AtomicInteger;

/** Gives each client of a process a number that no other client of the run has. Thread-safe. */
public final class ClientNumbers {
    /** How many numbers a process has. Sessions last at least a second, so they suffice for hours. */
    public static final int PER_PROCESS = 10_000;

    private final int first;
    private final AtomicInteger given = new AtomicInteger();

    /** @param first the first of {@link #PER_PROCESS} numbers that no other process uses */
    public ClientNumbers(int first) {
        this.first = first;
    }

    int next() {
        int index = given.getAndIncrement();
        if (index >= PER_PROCESS)
            throw new IllegalStateException(
                    "The process has used all its client numbers from " + first + " on");
        return first + index;
    }
}
