package io.tidemark.broker.catalog;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.tidemark.replication.objectstore.JsonObject;
import io.tidemark.replication.objectstore.StoreWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * What a broker remembers on its disks about its use of the store.
 *
 * @param storeId empty until it has used one
 * @param mayInitialize whether it may give an empty store its identity: no topic used one when this state began
 * @param runs the last processes on these disks, oldest first
 * @param mounts the ids of the machine's boot and of the disks' mounts
 * @param mayBeCopyUntilMs as {@link StoreWriter#mayBeCopyUntilMs}
 */
record WriterState(int format, String storeId, String writerId, boolean mayInitialize, List<Run> runs,
        @JsonSetter(nulls = Nulls.AS_EMPTY) String mounts,
        @JsonSetter(nulls = Nulls.AS_EMPTY) long mayBeCopyUntilMs) {
    /** As long as a deleted topic is kept by default. */
    static final long MAY_BE_COPY_MS = TimeUnit.DAYS.toMillis(1);

    /** How many processes are remembered, so that a somewhat older copy of the store is still accepted. */
    private static final int MAX_RUNS = 16;

    /** A process, and the last generation that it may have written. */
    record Run(String id, long generation) {}

    WriterState {
        runs = List.copyOf(runs);
    }

    static WriterState unbound(boolean mayInitialize) {
        return new WriterState(JsonObject.FORMAT, "", "", mayInitialize, List.of(), "", 0);
    }

    /** Returns the state for a process that has found its disks on these mounts. */
    WriterState on(String newMounts, long nowMs) {
        return new WriterState(format, storeId, writerId, mayInitialize, runs, newMounts,
                isBound() && !newMounts.equals(mounts) ? nowMs + MAY_BE_COPY_MS : mayBeCopyUntilMs);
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
        return new WriterState(format, newStoreId, isBound() ? writerId : runId, false, kept, mounts,
                mayBeCopyUntilMs);
    }
}
