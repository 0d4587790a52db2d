package io.tidemark.replication.journal;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The frames that the journal of a directory still needs, as far as they are intact. One write is in flight at a time, so
 * a power failure can tear only the last frame. A frame that is missing before an intact one was acknowledged, and is
 * damage. Used by one thread; blocks.
 */
final class JournalScan implements AutoCloseable {
    /** The place of an intact frame. */
    record FrameAt(long sequence, long position, int length) {}

    private final DiskFile file;
    private final @Nullable JournalHeader header;
    private final List<FrameAt> frames = new ArrayList<>();
    /** Has the bytes from {@link #windowAt} on. It is larger than a frame, so that a scan reads in long pieces. */
    private ByteBuffer window = ByteBuffer.allocate(0);
    private long windowAt;

    private JournalScan(DiskFile file) throws IOException {
        this.file = file;
        header = JournalHeader.read(file);
        if (header == null || !header.isInUse())
            return;
        window = ByteBuffer.allocate(2 * Math.min(Frame.MAX_BYTES, header.sectionBytes())).limit(0);
        long end = Math.min(file.size(), header.positionOf(header.sections()));
        for (int section = 0; header.positionOf(section) < end; section++)
            scan(header, header.positionOf(section), Math.min(end, header.positionOf(section + 1)));
        frames.sort(Comparator.comparingLong(FrameAt::sequence));
    }

    /** Scans the journal of a directory; returns null if there is none. */
    static @Nullable JournalScan of(Disk disk, Path directory) throws IOException {
        Path path = directory.resolve(JournalHeader.FILE_NAME);
        if (!disk.exists(path))
            return null;
        DiskFile file = disk.open(path, Disk.Mode.READ);
        try {
            return new JournalScan(file);
        } catch (IOException e) {
            file.close();
            throw e;
        }
    }

    /** Looks at each block that no intact frame covers, since the length of a damaged one is unknown. */
    private void scan(JournalHeader known, long from, long to) throws IOException {
        for (long at = from; at < to;) {
            int length = Frame.claimedLength(bytesAt(at, TailLimits.BLOCK_BYTES), known.salt());
            ByteBuffer frame = bytesAt(at, (int) Math.min(length, to - at));
            if (!Frame.isIntact(frame, known.salt())) {
                at += TailLimits.BLOCK_BYTES;
                continue;
            }
            // A section is filled from its start, so all that follows a recycled frame is older still.
            if (Frame.sequence(frame) < known.firstSequence())
                return;
            frames.add(new FrameAt(Frame.sequence(frame), at, length));
            at += TailLimits.ceilToBlock(length);
        }
    }

    private ByteBuffer bytesAt(long position, int length) throws IOException {
        if (position < windowAt || position + length > windowAt + window.limit()) {
            windowAt = position;
            file.read(window.clear(), position);
            window.flip();
        }
        int start = (int) (position - windowAt);
        return window.slice(start, Math.min(length, window.limit() - start));
    }

    @Nullable
    JournalHeader header() {
        return header;
    }

    List<FrameAt> frames() {
        return frames;
    }

    /** The sequence number after those of all intact frames. */
    long nextSequence() {
        return frames.isEmpty() ? Objects.requireNonNull(header).firstSequence()
                : frames.getLast().sequence + 1;
    }

    /** Returns why acknowledged frames below a sequence number may be missing, or null. */
    @Nullable
    String damageBelow(long sequence) throws IOException {
        if (header == null)
            return "its header is damaged";
        // A running node may have recycled sections during the scan, or given them up.
        long size = file.size();
        JournalHeader newest = Objects.requireNonNullElse(JournalHeader.read(file), header);
        if (newest.isInUse() && size < header.positionOf(header.sections()))
            return "it was truncated";
        long from = newest.firstSequence();
        long to = Math.min(sequence, nextSequence());
        long missing = to - from
                - frames.stream().filter(each -> each.sequence >= from && each.sequence < to).count();
        return missing <= 0 ? null : "damage has destroyed " + missing + " of its frames";
    }

    /** Returns the entries of a frame, which are valid until the next call; none if a running node has recycled it. */
    List<Frame.Entry> entries(FrameAt frame) throws IOException {
        ByteBuffer bytes = bytesAt(frame.position, frame.length);
        return Frame.isIntact(bytes, Objects.requireNonNull(header).salt())
                && Frame.sequence(bytes) == frame.sequence ? Frame.entries(bytes) : List.of();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
