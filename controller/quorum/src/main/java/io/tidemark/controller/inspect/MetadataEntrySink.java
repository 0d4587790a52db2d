package io.tidemark.controller.inspect;

import io.tidemark.controller.storage.LoggedEntry;
import io.tidemark.replication.inspect.Finding;
import java.nio.file.Path;

/** Receives the entries of a metadata log in their order, on the thread that reads. */
public interface MetadataEntrySink {
    /**
     * The position of an entry.
     *
     * @param file the segment
     * @param offset its offset, which is its raft index
     * @param term its raft term
     * @param timestampMs when this node wrote it, in milliseconds since 1970
     */
    record EntryPosition(Path file, long offset, int term, long timestampMs) {}

    /** Handles the next entry. */
    void entry(EntryPosition entryPosition, LoggedEntry entry);

    /** Handles data that cannot be read. */
    void damage(Finding finding);

    /** Handles a remark, such as one about an end of the log that is being written. */
    void note(Finding finding);

    /** Returns whether to continue. */
    boolean wantsMore();
}
