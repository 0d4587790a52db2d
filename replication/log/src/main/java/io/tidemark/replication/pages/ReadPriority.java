package io.tidemark.replication.pages;

/** How urgently a reader needs data from the disk. */
public enum ReadPriority {
    /** Live traffic waits for it: an in-sync follower, a consumer near the end of a growing log, a coordinator. */
    LIVE,
    /** Any other reader. */
    BACKFILL
}
