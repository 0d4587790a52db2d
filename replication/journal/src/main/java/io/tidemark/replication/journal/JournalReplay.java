package io.tidemark.replication.journal;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.common.port.IoAction;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the entries of a journal into their segments, and empties it. The journal changes only after the segments are
 * synced, so a crash in between repeats the replay. Used by the thread that opens the directory; blocks.
 */
public final class JournalReplay {
    /** The suffix of a journal that was set aside. */
    private static final String DAMAGED = ".damaged";
    private static final int MAX_OPEN_FILES = 256;

    private static final Logger LOG = LoggerFactory.getLogger(JournalReplay.class);

    private final Disk disk;
    private final Path directory;
    private final Path path;
    private final Map<String, DiskFile> open = new LinkedHashMap<>();
    private final Set<String> written = new LinkedHashSet<>();

    public JournalReplay(Disk disk, Path directory) {
        this.disk = disk;
        this.directory = directory;
        path = directory.resolve(JournalHeader.FILE_NAME);
    }

    /**
     * Replays the journal, if there is one.
     *
     * @param isMarked whether the directory is marked as needing it. Otherwise a program that does not know the journal may
     *     have changed the segments, and nothing is written over them
     * @param recordLoss records on disk that any log may lack acknowledged records
     */
    public void run(boolean isMarked, IoAction recordLoss) throws IOException {
        try (JournalScan scan = JournalScan.of(disk, directory)) {
            if (scan != null && isMarked)
                replay(scan);
            String problem = problemOf(scan, isMarked, Long.MAX_VALUE);
            JournalHeader header = scan == null ? null : scan.header();
            if (problem != null)
                setAside(problem, recordLoss);
            else if (scan != null && header != null
                    && (header.isInUse() || disk.size(path) > header.positionOf(0)))
                empty(header, scan.nextSequence());
        }
    }

    /**
     * Returns why a replay would leave out records, or null. Changes nothing. A node may be writing behind the scan, so a
     * frame counts as lost only if a second scan lacks it too.
     */
    public @Nullable String findProblem(boolean isMarked) throws IOException {
        long written;
        try (JournalScan scan = JournalScan.of(disk, directory)) {
            String problem = problemOf(scan, isMarked, Long.MAX_VALUE);
            if (problem == null || scan == null || scan.frames().isEmpty())
                return problem;
            written = scan.nextSequence();
        }
        try (JournalScan again = JournalScan.of(disk, directory)) {
            return problemOf(again, isMarked, written);
        }
    }

    public Path path() {
        return path;
    }

    private static @Nullable String problemOf(@Nullable JournalScan scan, boolean isMarked,
            long belowSequence)
            throws IOException {
        if (scan == null)
            return isMarked ? "it is missing" : null;
        if (isMarked)
            return scan.damageBelow(belowSequence);
        return scan.frames().isEmpty() ? null
                : "the directory was used without it, or meta.properties was edited";
    }

    private void replay(JournalScan scan) throws IOException {
        ReplayRules rules = new ReplayRules(disk, directory);
        try {
            for (JournalScan.FrameAt frame : scan.frames()) {
                for (Frame.Entry entry : scan.entries(frame)) {
                    if (rules.accept(entry))
                        fileOf(entry.name()).overwrite(entry.bytes(), entry.position());
                }
            }
            for (String name : List.copyOf(written))
                fileOf(name).force();
        } finally {
            closeAll();
        }
        if (!written.isEmpty())
            LOG.info("Replayed {} frames of the journal of {} into {} segments", scan.frames().size(),
                    directory,
                    written.size());
    }

    private DiskFile fileOf(String name) throws IOException {
        DiskFile file = open.get(name);
        if (file == null) {
            if (open.size() == MAX_OPEN_FILES)
                closeAll();
            file = disk.open(directory.resolve(name), Disk.Mode.APPEND);
            open.put(name, file);
            written.add(name);
        }
        return file;
    }

    private void closeAll() throws IOException {
        for (DiskFile each : open.values())
            each.close();
        open.clear();
    }

    private void empty(JournalHeader header, long nextSequence) throws IOException {
        try (DiskFile file = disk.open(path, Disk.Mode.APPEND)) {
            header.empty(file, nextSequence);
        }
    }

    private void setAside(String problem, IoAction recordLoss) throws IOException {
        LOG.error("Failed to replay all of {}: {}. The logs of this directory may lack recent records."
                + " Those with other replicas will copy them", path, problem);
        recordLoss.run();
        if (disk.exists(path)) {
            disk.rename(path, directory.resolve(JournalHeader.FILE_NAME + DAMAGED));
            disk.syncDirectory(directory);
        }
    }
}
