package io.tidemark.cli.balance;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Some measured latencies in nanoseconds. */
final class Latencies {
    private final List<Long> measured = new ArrayList<>();

    void add(long nanos) {
        measured.add(nanos);
    }

    boolean isEmpty() {
        return measured.isEmpty();
    }

    void clear() {
        measured.clear();
    }

    /** The median; 0 if nothing was measured. */
    long median() {
        if (measured.isEmpty())
            return 0;
        Collections.sort(measured);
        return measured.get(measured.size() / 2);
    }
}
