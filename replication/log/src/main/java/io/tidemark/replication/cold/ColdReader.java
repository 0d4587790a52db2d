package io.tidemark.replication.cold;

import io.tidemark.replication.pages.ReadPriority;

/**
 * A reader that waits for loads.
 *
 * @param id readers with equal ids share their turns at the disk
 * @param onLoaded runs on the shard when the reader should try again. A reader that also tries in between must pass
 *     the same object each time.
 */
public record ColdReader(Object id, ReadPriority priority, Runnable onLoaded) {
    /** Returns a reader for the broker's own maintenance. All of these together get the turns of one backfill. */
    public static ColdReader background(Runnable onLoaded) {
        return new ColdReader("background", ReadPriority.BACKFILL, onLoaded);
    }
}
