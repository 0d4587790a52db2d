package io.tidemark.replication.journal;

/** A {@link Commit} of the first bytes of a file, which it retains. */
record PendingCommit(LogTail log, FileTail file, long size, Commit request) {}
