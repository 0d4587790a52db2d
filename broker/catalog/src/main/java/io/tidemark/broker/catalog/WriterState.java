package io.tidemark.broker.catalog;

import io.tidemark.replication.objectstore.JsonObject;
import java.util.ArrayList;
import java.util.List;

/**
 * What a broker remembers on its disks about its use of the store.
 *
 * @param storeId empty until it has used one
 * @param mayInitialize whether it may give an empty store its identity: no topic used one when this state began
 * @param runs the last processes on these disks, oldest first
 */
record WriterState(int format, String storeId, String writerId, boolean mayInitialize, List<Run> runs) {
    /** How many processes are remembered, so that a somewhat older copy of the store is still accepted. */
    private static final int MAX_RUNS = 16;

    /** A process, and the last generation that it may have written. */
    record Run(String id, long generation) {}

    WriterState {
        runs = List.copyOf(runs);
    }

    static WriterState unbound(boolean mayInitialize) {
        return new WriterState(JsonObject.FORMAT, "", "", mayInitialize, List.of());
    }

    boolean isBound() {
        return !storeId.isEmpty();
    }

    long generation() {
        return runs.isEmpty() ? 0 : runs.getLast().generation;
    }

    boolean hasRun(String runId) {
        return runs.stream().anyMatch(each -> each.id.equals(runId));
    }

    /** Returns whether a lease was written from these disks, and not from a copy that has moved on since. */
    boolean hasWritten(WriterLease lease) {
        return runs.stream()
                .anyMatch(each -> each.id.equals(lease.runId()) && each.generation >= lease.generation());
    }

    /**
     * Returns the state for the next generation. The first process that writes gives the writer its id.
     *
     * @param storedRunId the process whose lease the store has, which must not be forgotten
     */
    WriterState next(String newStoreId, String runId, String storedRunId) {
        List<Run> kept = new ArrayList<>(runs);
        kept.removeIf(each -> each.id.equals(runId));
        if (kept.size() >= MAX_RUNS)
            kept.remove(kept.getFirst().id.equals(storedRunId) ? 1 : 0);
        kept.add(new Run(runId, generation() + 1));
        return new WriterState(format, newStoreId, isBound() ? writerId : runId, false, kept);
    }
}
