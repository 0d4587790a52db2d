package io.tidemark.replication.journal;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.function.UnaryOperator;

/**
 * The open file of a journal. Its sections are filled with zeros before their first use and then recycled, so a write of
 * a frame changes no metadata of the file system. Safe on any thread; blocks.
 */
final class JournalFile {
    private static final int ZEROS_BYTES = 256 << 10;

    private final DiskFile file;
    private final Mutex headerMutex;
    private volatile JournalHeader header;

    private JournalFile(DiskFile file, JournalHeader header, Mutex headerMutex) {
        this.file = file;
        this.header = header;
        this.headerMutex = headerMutex;
    }

    /** Opens the journal of a directory, which a start has emptied, or creates one without sections. */
    static JournalFile open(DirectoryWriter writer) throws IOException {
        Disk disk = writer.disk();
        Path path = writer.path().resolve(JournalHeader.FILE_NAME);
        JournalHeader found;
        try (DiskFile existing = disk.open(path, Disk.Mode.APPEND)) {
            found = JournalHeader.read(existing);
            if (found == null || existing.size() < found.positionOf(found.sections())) {
                found = new JournalHeader(writer.newGeneration(),
                        writer.limits().sectionBytes(disk.totalBytes(writer.path())), 0, 0, false);
                existing.truncate(0);
            }
        }
        DiskFile direct = disk.openDirect(path);
        JournalFile opened = new JournalFile(direct != null ? direct : disk.open(path, Disk.Mode.APPEND),
                found,
                writer.newMutex());
        try {
            opened.startAt(found.firstSequence());
            disk.syncDirectory(writer.path());
            return opened;
        } catch (IOException e) {
            opened.close();
            throw e;
        }
    }

    JournalHeader header() {
        return header;
    }

    /** Adds a section, and returns its number. One thread at a time may call this. */
    int grow() throws IOException {
        int section = header.sections();
        erase(section, 0, header.sectionBytes());
        change(before -> before.withSections(section + 1));
        return section;
    }

    /** Fills the whole blocks between two offsets of a section with zeros. */
    void erase(int section, int from, int to) throws IOException {
        if (from >= to)
            return;
        ByteBuffer zeros = ByteBuffer.allocate(Math.min(ZEROS_BYTES, to - from));
        for (int at = from; at < to; at += zeros.capacity())
            file.overwrite(zeros.clear().limit(Math.min(zeros.capacity(), to - at)),
                    header.positionOf(section) + at);
        file.force();
    }

    /** Gives up the frames before a sequence number. */
    void startAt(long sequence) throws IOException {
        change(before -> before.startingAt(Math.max(sequence, before.firstSequence())));
    }

    /** Gives up all frames and sections. */
    void empty(long nextSequence) throws IOException {
        headerMutex.run(() -> header = header.empty(file, nextSequence));
    }

    private void change(UnaryOperator<JournalHeader> change) throws IOException {
        headerMutex.run(() -> {
            JournalHeader next = change.apply(header);
            next.write(file);
            header = next;
        });
    }

    void write(ByteBuffer frame, int section, int offset) throws IOException {
        file.overwrite(frame, header.positionOf(section) + offset);
        file.force();
    }

    void close() throws IOException {
        file.close();
    }
}
