package io.tidemark.common.admin.plan;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Some measured latencies in nanoseconds. */
public final class Latencies {
    private final List<Long> measured = new ArrayList<>();

    public void add(long nanos) {
        measured.add(nanos);
    }

    public boolean isEmpty() {
        return measured.isEmpty();
    }

    public void clear() {
        measured.clear();
    }

    /** The median; 0 if nothing was measured. */
    public long median() {
        if (measured.isEmpty())
            return 0;
        Collections.sort(measured);
        return measured.get(measured.size() / 2);
    }
}
