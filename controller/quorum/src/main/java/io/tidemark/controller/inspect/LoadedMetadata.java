package io.tidemark.controller.inspect;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.port.Disk;
import io.tidemark.controller.storage.ImageFile;
import io.tidemark.controller.storage.LoggedEntry;
import io.tidemark.controller.storage.MalformedImageFile;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.directory.PartitionDirectoryView;
import io.tidemark.replication.directory.StandaloneCheckpoint;
import io.tidemark.replication.inspect.Finding;
import io.tidemark.replication.inspect.LogTree;
import io.tidemark.replication.inspect.PartitionFiles;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An image that was read from disk, and its sources.
 *
 * @param image the image with all entries that could be read
 * @param snapshot the file that it began with, if any
 * @param snapshotEnd the offset after the last entry in that file; the start of the log if there is none
 * @param entries how many entries of the log were replayed after it; the last ones may not be committed
 * @param ignored how many of those do not follow the one before them
 * @param notes remarks, such as one about an end of the log that is being written
 * @param problem why the log could not be read to its end, if it could not: a sentence without its full stop
 */
public record LoadedMetadata(ClusterImage image, Optional<Path> snapshot, long snapshotEnd, long entries,
        long ignored, List<Finding> notes, Optional<String> problem) {
    /** The most attempts to read a directory from which a running node deletes files meanwhile. */
    static final int MAX_ATTEMPTS = 3;

    /** Reads a snapshot's file. */
    public static LoadedMetadata ofFile(Disk disk, Path file) throws IOException, UnreadableMetadata {
        try {
            ClusterImage image = ImageFile.read(disk, file);
            return new LoadedMetadata(image, Optional.of(file), image.endOffset(), 0, 0, List.of(),
                    Optional.empty());
        } catch (MalformedImageFile e) {
            throw new UnreadableMetadata(String.valueOf(e.getMessage()), e);
        }
    }

    /** Reads a snapshot's directory, a controller's directory, or a log directory that contains one. */
    public static LoadedMetadata ofDirectory(Disk disk, Path directory)
            throws IOException, UnreadableMetadata {
        if (disk.exists(directory.resolve(ImageFile.NAME)))
            return ofFile(disk, directory.resolve(ImageFile.NAME));
        MetadataDirectory found = MetadataDirectory.find(disk, directory);
        if (found == null)
            throw new UnreadableMetadata(
                    directory + " holds no metadata: there is no snapshot's image in it, "
                            + "and no log of a controller",
                    null);
        for (int attempt = 1;; attempt++) {
            try {
                return new Attempt(found).run();
            } catch (NoSuchFileException e) {
                if (attempt == MAX_ATTEMPTS)
                    throw e;
            } catch (UnreadableMetadata e) {
                if (attempt == MAX_ATTEMPTS)
                    throw e;
            }
        }
    }

    /** One attempt to read a controller's directory, which a running node may be changing. */
    private static final class Attempt implements MetadataEntrySink {
        private final MetadataDirectory directory;
        private final List<Finding> notes = new ArrayList<>();
        private MetadataLogReplay replay = new MetadataLogReplay(null);
        private ClusterImage image = MetadataLogReplay.atFirstOffset();
        private long entries;
        private long ignored;
        private @Nullable String problem;

        /**
         * Set when the log does not begin where the snapshot ends, as when a node has just deleted the log before a
         * snapshot that this attempt has not seen.
         */
        private boolean hasGapAtItsStart;

        Attempt(MetadataDirectory directory) {
            this.directory = directory;
        }

        LoadedMetadata run() throws IOException, UnreadableMetadata {
            Optional<MetadataDirectory.Snapshot> snapshot = directory.newestSnapshot();
            if (snapshot.isPresent())
                start(snapshot.get());
            long from = image.endOffset();
            StandaloneCheckpoint checkpoint = checkpoint();
            if (checkpoint == null) {
                if (snapshot.isEmpty())
                    throw new UnreadableMetadata(directory.path() + " has no snapshot and no log yet", null);
            } else if (checkpoint.restarting()) {
                notes.add(new Finding(directory.path(), Finding.NOWHERE, checkpoint.logStartOffset(),
                        "the log was being emptied when its process ended, so what is left of it is void"));
            } else {
                readLog(checkpoint, from);
            }
            return new LoadedMetadata(image, snapshot.map(MetadataDirectory.Snapshot::file), from, entries,
                    ignored, notes, Optional.ofNullable(problem));
        }

        private void start(MetadataDirectory.Snapshot snapshot) throws IOException, UnreadableMetadata {
            try {
                image = directory.read(snapshot);
                replay = new MetadataLogReplay(image);
            } catch (MalformedImageFile e) {
                throw new UnreadableMetadata(String.valueOf(e.getMessage()), e);
            }
        }

        private @Nullable StandaloneCheckpoint checkpoint() throws IOException, UnreadableMetadata {
            try {
                return new PartitionDirectoryView(directory.disk(), directory.path()).standaloneCheckpoint();
            } catch (CorruptStateFileException e) {
                throw new UnreadableMetadata(String.valueOf(e.getMessage()), e);
            }
        }

        private void readLog(StandaloneCheckpoint checkpoint, long from)
                throws IOException, UnreadableMetadata {
            if (checkpoint.logStartOffset() > from)
                throw new UnreadableMetadata(
                        "the log in %s begins at offset %d, and there is no snapshot of what "
                                .formatted(directory.path(), checkpoint.logStartOffset())
                                + "was before: the newest one ends at " + from,
                        null);
            PartitionFiles files = new PartitionFiles(directory.disk(), directory.path(),
                    new LogTree.CheckpointedState(
                            checkpoint.logStartOffset(), checkpoint.recoveryPoint(), null, false, false));
            new MetadataLogReader(directory.disk(), from, this).run(files);
            if (problem != null && hasGapAtItsStart)
                throw new UnreadableMetadata(problem, null);
        }

        @Override
        public void entry(EntryPosition entryPosition, LoggedEntry entry) {
            ClusterImage before = replay.before(entryPosition.offset());
            if (before == null) {
                problem = "the log in %s has no entry %d: %d comes where it should be".formatted(
                        directory.path(), image.endOffset(), entryPosition.offset());
                hasGapAtItsStart = entries == 0;
            } else if (entry instanceof LoggedEntry.Unreadable(String why)) {
                problem = "entry " + entryPosition.offset() + " cannot be read: " + why;
            } else {
                step(entryPosition.offset(), entry);
            }
        }

        private void step(long offset, LoggedEntry entry) {
            switch (replay.step(offset, entry)) {
                case MetadataLogReplay.ReplayResult.Contradicts(String why) ->
                    problem = "entry " + offset + " cannot have happened to what was before it: " + why;
                case MetadataLogReplay.ReplayResult.Ignored _ -> ignored++;
                case MetadataLogReplay.ReplayResult.Replayed _ -> {
                    // The usual case.
                }
                case MetadataLogReplay.ReplayResult.Unknown _ -> {
                    // Cannot happen: there is an image before this entry.
                }
            }
            ClusterImage after = replay.before(offset + 1);
            if (problem == null && after != null) {
                entries++;
                image = after;
            }
        }

        @Override
        public void damage(Finding finding) {
            problem = "%s is damaged at position %d, offset %d: %s".formatted(finding.file(),
                    finding.position(), finding.offset(), finding.description());
        }

        @Override
        public void note(Finding finding) {
            notes.add(finding);
        }

        @Override
        public boolean wantsMore() {
            return problem == null;
        }
    }
}
