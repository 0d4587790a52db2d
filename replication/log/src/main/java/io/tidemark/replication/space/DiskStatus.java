package io.tidemark.replication.space;

/**
 * The space on the disk of a log directory, as it was last looked up.
 *
 * @param totalBytes the size of the file system
 * @param freeBytes what can still be written
 * @param reserveBytes with less free space than this, records of clients are refused
 * @param fullInMs in how many milliseconds they will be refused if space goes on being used as now; {@link #NEVER} if
 *     that is not in sight, or they are refused already
 */
public record DiskStatus(long totalBytes, long freeBytes, long reserveBytes, Room room, long fullInMs) {
    /** The forecast of a disk that does not fill up. */
    public static final long NEVER = SpaceTrend.NEVER;

    /** Whether records of clients are refused. */
    public boolean isFull() {
        return room != Room.FOR_ALL;
    }
}
