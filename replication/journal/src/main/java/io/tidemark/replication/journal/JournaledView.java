package io.tidemark.replication.journal;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.common.port.ForwardingDisk;
import io.tidemark.common.port.ForwardingDiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/**
 * A log directory as it will be after the replay of its journal, for programs that only read. It changes nothing, and may
 * be used beside a running node. Used by one thread.
 */
public final class JournaledView extends ForwardingDisk {
    /** An entry that a replay would write. */
    private record Patch(long end, JournalScan.FrameAt frame, int index) {}

    private final JournalScan scan;
    /** By file and position. Those of one file do not overlap. */
    private final Map<Path, NavigableMap<Long, Patch>> patches = new HashMap<>();

    private JournaledView(Disk disk, Path directory, JournalScan scan) throws IOException {
        super(disk);
        this.scan = scan;
        ReplayRules rules = new ReplayRules(disk, directory);
        for (JournalScan.FrameAt frame : scan.frames()) {
            List<Frame.Entry> entries = scan.entries(frame);
            for (int i = 0; i < entries.size(); i++) {
                Frame.Entry entry = entries.get(i);
                if (rules.accept(entry))
                    patches.computeIfAbsent(directory.resolve(entry.name()), _ -> new TreeMap<>()).put(
                            entry.position(),
                            new Patch(entry.position() + entry.bytes().remaining(), frame, i));
            }
        }
    }

    /** Returns a view that keeps the journal open, or the disk itself if there is nothing to replay. */
    public static Disk of(Disk disk, Path directory) throws IOException {
        JournalScan scan = JournalScan.of(disk, directory);
        if (scan != null && !scan.frames().isEmpty())
            return new JournaledView(disk, directory, scan);
        if (scan != null)
            scan.close();
        return disk;
    }

    @Override
    public long size(Path file) throws IOException {
        NavigableMap<Long, Patch> own = patches.get(file);
        return Math.max(disk.size(file), own == null ? 0 : own.lastEntry().getValue().end);
    }

    @Override
    public DiskFile open(Path file, Mode mode) throws IOException {
        return patched(file, disk.open(file, mode));
    }

    @Override
    public DiskFile openUncached(Path file) throws IOException {
        return patched(file, disk.openUncached(file));
    }

    private DiskFile patched(Path path, DiskFile file) {
        NavigableMap<Long, Patch> own = patches.get(path);
        return own == null ? file : new PatchedFile(file, own);
    }

    private final class PatchedFile extends ForwardingDiskFile {
        private final NavigableMap<Long, Patch> own;

        PatchedFile(DiskFile file, NavigableMap<Long, Patch> own) {
            super(file);
            this.own = own;
        }

        @Override
        public long size() throws IOException {
            return Math.max(file.size(), own.lastEntry().getValue().end);
        }

        @Override
        public int read(ByteBuffer target, long position) throws IOException {
            int start = target.position();
            long to = position + target.remaining();
            long end = position + file.read(target, position);
            long first = Objects.requireNonNullElse(own.floorKey(position), position);
            for (Patch patch : own.subMap(first, to).values()) {
                List<Frame.Entry> entries = patch.end > position ? scan.entries(patch.frame) : List.of();
                if (entries.isEmpty())
                    continue;
                Frame.Entry entry = entries.get(patch.index);
                long from = Math.max(position, entry.position());
                long until = Math.min(to, patch.end);
                target.put(start + (int) (from - position), entry.bytes(), (int) (from - entry.position()),
                        (int) (until - from));
                end = Math.max(end, until);
            }
            target.position(start + (int) (end - position));
            return (int) (end - position);
        }
    }
}
