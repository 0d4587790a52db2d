package io.tidemark.replication.journal;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** A request to store what a log has appended so far. A later one replaces it, unless it has begun. */
public interface Commit {
    /** Whether the bytes must survive a power failure, and not only the end of the process. */
    boolean isSynced();

    /** Syncs what else the bytes depend on. It is called before a file's first synced commit, on a thread that may block. */
    void syncPrerequisites() throws IOException;

    /** Called on a thread of the directory, with its failure or null. Never called for a commit that was replaced. */
    void completed(@Nullable IOException failure);
}
