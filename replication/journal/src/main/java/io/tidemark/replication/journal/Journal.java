package io.tidemark.replication.journal;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fills the sections of a directory's journal with frames, and has them freed by checkpoints. It never waits for room:
 * without a free section, commits sync their segments.
 *
 * <p>Owned by the thread of the {@link CommitRounds}. The file is opened, grown and checkpointed in the background.
 */
final class Journal {
    /** A section is checkpointed after this time, so that a light load needs only a small journal and a short replay. */
    private static final long MAX_AGE_MS = 30_000;
    /** How long a journal that has found the disk full does not try to grow. */
    private static final long RETRY_MS = 10_000;
    /** How many segments a checkpoint syncs at once. More would delay the commits. */
    private static final int CHECKPOINT_LANES = 2;

    private static final Logger LOG = LoggerFactory.getLogger(Journal.class);

    /** A section with frames. */
    private static final class Section {
        final int number;
        final int staleBytes;
        final long firstSequence;
        final long sinceMs;
        /** The files that its frames have bytes of. */
        final Set<JournaledFile> files = new LinkedHashSet<>();
        /** Where the next frame begins. */
        int end;

        Section(FreeSections.Free free, long firstSequence, long sinceMs) {
            number = free.number();
            staleBytes = free.staleBytes();
            this.firstSequence = firstSequence;
            this.sinceMs = sinceMs;
        }
    }

    private final DirectoryWriter writer;
    private final TailLimits limits;
    private final Clock clock;
    private final FreeSections free = new FreeSections();
    /** Those whose checkpoint has not ended, oldest first. Only the last one may get frames. */
    private final Deque<Section> used = new ConcurrentLinkedDeque<>();
    private final AtomicBoolean isGrowing = new AtomicBoolean();
    private final AtomicBoolean isCheckpointing = new AtomicBoolean();
    private final AtomicBoolean isAbandoned = new AtomicBoolean();

    private volatile @Nullable JournalFile file;
    private volatile long growAfterMs = Long.MIN_VALUE;
    private volatile long nextSequence;
    private @Nullable Section current;
    private @Nullable Frame frame;

    Journal(DirectoryWriter writer, Clock clock) {
        this.writer = writer;
        this.limits = writer.limits();
        this.clock = clock;
    }

    // ---- frames

    /** The most bytes of one entry. */
    int maxEntryBytes() {
        JournalFile open = file;
        return Math.min(Frame.MAX_BYTES,
                open == null ? limits.maxSectionBytes() : open.header().sectionBytes()) / 2;
    }

    /** Begins a frame with room for an entry of this size; returns false if the journal has none. */
    boolean beginFrame(long entryBytes) {
        // A replay must not need space that the disk may no longer have.
        if (writer.failure() != null || isAbandoned.get() || !writer.hasDiskSpace()
                || !findRoom(entryBytes + Frame.MAX_OVERHEAD_BYTES))
            return false;
        int sectionBytes = opened().header().sectionBytes();
        if (frame == null)
            frame = new Frame(writer.memory().allocateBlocks(Math.min(Frame.MAX_BYTES, sectionBytes)));
        frame.clear(sectionBytes - Objects.requireNonNull(current).end);
        return fits(entryBytes);
    }

    private boolean findRoom(long bytes) {
        if (current != null && opened().header().sectionBytes() - current.end < bytes)
            current = null;
        FreeSections.Free next = current == null ? free.poll() : null;
        if (next != null) {
            current = new Section(next, nextSequence, clock.monotonicMs());
            used.add(current);
        }
        checkpointIfDue();
        growIfDue();
        return current != null;
    }

    boolean fits(long entryBytes) {
        return Objects.requireNonNull(frame).fits(entryBytes);
    }

    void add(JournaledFile target, FileTail source, long from, long to) throws IOException {
        if (from == to)
            return;
        Objects.requireNonNull(frame).add(target, source, from, to);
        Objects.requireNonNull(current).files.add(target);
    }

    /** Returns when the frame is on disk. */
    @SuppressWarnings("NonAtomicVolatileUpdate") // Only this thread counts once there is a section.
    void writeFrame() throws IOException {
        ByteBuffer blocks = Objects.requireNonNull(frame).encode(opened().header().salt(), nextSequence++);
        int bytes = blocks.remaining();
        long startNanos = clock.monotonicNanos();
        Section section = Objects.requireNonNull(current);
        opened().write(blocks, section.number, section.end);
        writer.counts().journaled(bytes, clock.monotonicNanos() - startNanos);
        section.end += bytes;
    }

    private JournalFile opened() {
        return Objects.requireNonNull(file);
    }

    // ---- growing

    private void growIfDue() {
        JournalFile open = file;
        if (free.isEmpty() && (open == null || open.header().sections() < limits.maxSections())
                && clock.monotonicMs() >= growAfterMs && isGrowing.compareAndSet(false, true))
            writer.inBackground(this::grow);
    }

    private void grow() throws IOException {
        try {
            if (file == null)
                open();
            if (free.isEmpty() && opened().header().sections() < limits.maxSections())
                free.addBlank(opened().grow());
        } catch (IOException e) {
            if (!Disk.lackedSpace(e))
                throw e;
            LOG.warn("Failed to enlarge the journal of {}: {}", writer.path(), e.toString());
            growAfterMs = clock.monotonicMs() + RETRY_MS;
        }
        isGrowing.set(false);
    }

    private void open() throws IOException {
        writer.whileOpen(() -> {
            JournalFile found = JournalFile.open(writer);
            try {
                writer.markJournal(true);
            } catch (IOException e) {
                found.close();
                throw e;
            }
            nextSequence = found.header().firstSequence();
            file = found;
            IntStream.range(0, found.header().sections()).forEach(free::addBlank);
        });
    }

    // ---- checkpoints

    private void checkpointIfDue() {
        Section oldest = used.peekFirst();
        if (isCheckpointing.get() || oldest == null || isCurrent(oldest))
            return;
        // Without a section the journal may be unable to grow, and must not wait until it is half full.
        if (current != null && used.size() <= limits.maxSections() / 2 && !hasExpiredSection()
                && clock.monotonicMs() - oldest.sinceMs < MAX_AGE_MS)
            return;
        isCheckpointing.set(true);
        new Checkpoint(used.stream().filter(each -> !isCurrent(each)).toList(),
                current == null ? nextSequence : current.firstSequence).begin();
    }

    private boolean isCurrent(Section section) {
        return current != null && current.number == section.number;
    }

    /** Syncs the files that some sections have bytes of, and then frees these. After a failure it frees nothing. */
    private final class Checkpoint {
        private final List<Section> sections;
        private final long firstKeptSequence;
        private final Queue<JournaledFile> unsynced;
        private final AtomicInteger lanes = new AtomicInteger(CHECKPOINT_LANES);

        Checkpoint(List<Section> sections, long firstKeptSequence) {
            this.sections = sections;
            this.firstKeptSequence = firstKeptSequence;
            unsynced = new ConcurrentLinkedQueue<>(filesOf(sections));
        }

        void begin() {
            for (int i = 0; i < CHECKPOINT_LANES; i++)
                writer.inBackground(this::syncNext);
        }

        /** Syncs one file in each task, so that other work of the directory comes in between. */
        private void syncNext() throws IOException {
            JournaledFile next = unsynced.poll();
            if (next != null) {
                sync(next);
                writer.inBackground(this::syncNext);
            } else if (lanes.decrementAndGet() == 0) {
                writer.whileOpen(() -> opened().startAt(firstKeptSequence));
                for (Section each : sections)
                    release(each);
                isCheckpointing.set(false);
            }
        }

        /** Frames seldom fill a section to its end, where older ones could otherwise stay for ever. */
        private void release(Section section) throws IOException {
            opened().erase(section.number, section.end, section.staleBytes);
            free.add(new FreeSections.Free(section.number, section.end, section.sinceMs));
            used.removeFirst();
        }
    }

    private static List<JournaledFile> filesOf(Collection<Section> sections) {
        return sections.stream().flatMap(each -> each.files.stream()).distinct().toList();
    }

    private void sync(JournaledFile journaled) throws IOException {
        journaled.log().settle();
        writer.forceIfThere(journaled.path());
    }

    /** Has a section checkpointed that a light load has not filled in time, so that it can be erased. */
    void retireExpired() {
        if (!hasExpiredSection())
            return;
        if (current != null && current.sinceMs <= expiredUpToMs())
            current = null;
        checkpointIfDue();
    }

    // ---- on other threads

    boolean hasExpiredSection() {
        Section oldest = used.peekFirst();
        return oldest != null && oldest.sinceMs <= expiredUpToMs();
    }

    private long expiredUpToMs() {
        return clock.monotonicMs() - limits.keepMs();
    }

    /** Erases the old frames of at most one section, and returns whether the file still has any frames. Blocks. */
    boolean eraseExpired() throws IOException {
        JournalFile open = file;
        if (open == null || isAbandoned.get())
            return false;
        // Some file systems need space to overwrite.
        if (writer.hasDiskSpace())
            free.eraseOne(open, expiredUpToMs());
        return !used.isEmpty() || free.hasFrames();
    }

    /** The bytes that frames can still take, with the sections that the journal may add. */
    long roomBytes() {
        JournalFile open = file;
        return open == null || isAbandoned.get() ? 0
                : (long) Math.max(0, limits.maxSections() - used.size()) * open.header().sectionBytes();
    }

    /**
     * Writes to a deleted file succeed, but no start would replay them. So without its file the journal takes no more
     * frames, and the logs are made independent of those that it has.
     */
    void abandonIfDeleted() throws IOException {
        Path path = writer.path().resolve(JournalHeader.FILE_NAME);
        if (file == null || writer.disk().exists(path) || !isAbandoned.compareAndSet(false, true))
            return;
        LOG.error("The journal {} was deleted. Each partition is synced by itself, which is slower, until the"
                + " node is restarted", path);
        writer.whileOpen(() -> {
            writer.revokeAll();
            writer.markJournal(false);
        });
    }

    /** Syncs all journaled files, and gives up all frames. No commit may be pending. */
    void empty() throws IOException {
        JournalFile open = file;
        if (open == null)
            return;
        for (JournaledFile each : filesOf(used))
            sync(each);
        open.empty(nextSequence);
        writer.markJournal(false);
    }

    void close() throws IOException {
        JournalFile open = file;
        if (open != null)
            open.close();
    }
}
