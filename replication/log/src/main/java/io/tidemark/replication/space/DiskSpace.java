package io.tidemark.replication.space;

import io.tidemark.common.port.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The free space of one log directory, and whether there is room for more records. Safe on any thread, except that only
 * one thread at a time may {@link #look}.
 */
public final class DiskSpace {
    /** The reserve that is computed from the size of the disk. */
    public static final long AUTOMATIC = -1;

    private static final int WHOLE_PERCENT = 100;
    private static final int PART = 20;
    private static final long LEAST = 128L << 20;
    private static final int LARGEST_PART = 4;
    private static final long MOST = 1L << 30;
    private static final int BALLAST_PART = 8;
    private static final long MOST_BALLAST = 16L << 20;

    /** A forecast is logged again after this time, */
    private static final long WARNING_MS = 600_000;

    /** or after this time, if only half of the last one is left. */
    private static final long URGENT_MS = 60_000;

    /** A disk that was full has ample room when this many times the reserve is free, */
    private static final int AMPLE_RESERVES = 2;

    /** and has been for this time. */
    static final long AMPLE_AFTER_MS = 60_000;

    /** Deleted topics may use a disk while it has this many reserves free, and at least so many bytes. */
    private static final int PURGE_RESERVES = 2;
    private static final long MIN_PURGE_BYTES = 16L << 20;

    private static final long NEVER = Long.MIN_VALUE;

    private static final Logger LOG = LoggerFactory.getLogger(DiskSpace.class);

    private final Disk disk;
    private final Path directory;
    private final SpaceTrend trend = new SpaceTrend();
    private final AtomicLong backlogBytes = new AtomicLong();
    private volatile long configuredBytes = AUTOMATIC;
    private volatile Room room = Room.FOR_ALL;
    private volatile @Nullable DiskStatus status;
    private volatile boolean isAmple;
    private long roomySinceMs = NEVER;
    private long warnedAtMs;
    private long warnedOfMs = SpaceTrend.NEVER;

    public DiskSpace(Disk disk, Path directory) {
        this.disk = disk;
        this.directory = directory;
    }

    /** Sets the reserve in bytes; {@link #AUTOMATIC} for a part of the disk, 0 for none. */
    public void reserve(long bytes) {
        configuredBytes = bytes;
    }

    /** Which records there is room for. */
    public Room room() {
        return room;
    }

    /**
     * Whether there is so much room that replicas may lead here again after the disk was full: it does not fill up again
     * soon.
     */
    public boolean isAmple() {
        return isAmple;
    }

    /** The space when it was last looked up; null before the first time. */
    public @Nullable DiskStatus status() {
        return status;
    }

    /** The bytes that clients' records and copies of logs must leave free; 0 before the first look. */
    public long reserveBytes() {
        DiskStatus last = status;
        return last == null ? 0 : last.reserveBytes();
    }

    /** With less free space than this, deleted topics are purged. */
    public long purgeLevelBytes() {
        return Math.max(MIN_PURGE_BYTES, PURGE_RESERVES * reserveBytes());
    }

    /** Returns the free space now, and changes no state. Blocks. */
    public long freeBytes() throws IOException {
        return disk.usableBytes(directory);
    }

    /** As {@link Disk#volumeId}. Blocks. */
    public String volumeId() {
        return disk.volumeId(directory);
    }

    /** The size of the ballast that is deleted when the disk is full in spite of the reserve ({@code BallastDisk}). */
    public long ballastBytes() {
        return Math.min(reserveBytes() / BALLAST_PART, MOST_BALLAST);
    }

    /** Adds to the size of the segments that stay only because they are not in remote storage yet. */
    public void addBacklog(long bytes) {
        backlogBytes.addAndGet(bytes);
    }

    /** Whether these segments take more than a share of the disk; false before the first look. */
    public boolean isBacklogBeyond(int percent) {
        DiskStatus last = status;
        return last != null && backlogBytes.get() > last.totalBytes() / WHOLE_PERCENT * percent;
    }

    /** Returns the reserve for a disk of this size: 5 %, at least 128 MiB and at most 1 GiB. */
    static long reserveOf(long totalBytes) {
        return Math.min(MOST, Math.max(totalBytes / PART, Math.min(LEAST, totalBytes / LARGEST_PART)));
    }

    /** Looks up the free space. Blocks. */
    public DiskStatus look(long nowMs) throws IOException {
        long total = disk.totalBytes(directory);
        long free = disk.usableBytes(directory);
        long reserve = configuredBytes == AUTOMATIC ? reserveOf(total) : configuredBytes;
        Room before = room;
        Room now = before.next(free, reserve);
        if (before != Room.FOR_ALL)
            trend.restart();
        trend.add(nowMs, free);
        long fullInMs = now == Room.FOR_ALL ? trend.forecastMs(nowMs, free, free - reserve, total)
                : SpaceTrend.NEVER;
        DiskStatus next = new DiskStatus(total, free, reserve, now, fullInMs);
        room = now;
        isAmple = isAmple(next, nowMs);
        status = next;
        if (now != before)
            report(before, next);
        warn(next, nowMs);
        return next;
    }

    private boolean isAmple(DiskStatus now, long nowMs) {
        if (now.isFull() || now.freeBytes() < AMPLE_RESERVES * now.reserveBytes()) {
            roomySinceMs = NEVER;
            return isAmple && !now.isFull();
        }
        if (roomySinceMs == NEVER)
            roomySinceMs = nowMs;
        return isAmple || status == null || nowMs - roomySinceMs >= AMPLE_AFTER_MS;
    }

    private void report(Room before, DiskStatus now) {
        if (now.room() == Room.FOR_ALL)
            LOG.info("The disk of {} has free space again: {}. Accepting records from clients", directory,
                    size(now.freeBytes()));
        else if (before == Room.FOR_ALL)
            LOG.error(
                    "The disk of {} is full: {} of {} are free, and {} are reserved. Leadership moves to"
                            + " replicas with free space, and other partitions reject records from clients: lower"
                            + " retention.ms or retention.bytes of large topics, delete topics, or enlarge the disk",
                    directory, size(now.freeBytes()), size(now.totalBytes()),
                    size(now.reserveBytes()));
        else
            LOG.warn("The disk of {} has {} free: {}", directory, size(now.freeBytes()),
                    now.room().sentence());
    }

    /** Logs when the disk will be full, at most every ten minutes unless it gets urgent. */
    private void warn(DiskStatus now, long nowMs) {
        long pauseMs = now.fullInMs() < warnedOfMs / 2 ? URGENT_MS : WARNING_MS;
        boolean isTooSoon = warnedOfMs != SpaceTrend.NEVER && nowMs - warnedAtMs < pauseMs;
        if (now.fullInMs() == SpaceTrend.NEVER || isTooSoon)
            return;
        warnedAtMs = nowMs;
        warnedOfMs = now.fullInMs();
        LOG.warn("The disk of {} will be full in {} at the current rate: {} are free",
                directory, duration(now.fullInMs()), size(now.freeBytes()));
    }

    private static String size(long bytes) {
        return (bytes >> 20) + " MiB";
    }

    private static String duration(long ms) {
        long minutes = TimeUnit.MILLISECONDS.toMinutes(ms);
        return minutes < 2 ? TimeUnit.MILLISECONDS.toSeconds(ms) + " seconds" : minutes + " minutes";
    }
}
