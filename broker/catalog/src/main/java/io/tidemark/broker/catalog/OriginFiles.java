package io.tidemark.broker.catalog;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.common.port.FileIdentity;
import io.tidemark.common.port.HardwareIdentity;
import io.tidemark.replication.checkpoint.AtomicFile;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.objectstore.DamagedObjectException;
import io.tidemark.replication.objectstore.JsonObject;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects that a broker runs on a copy of its log directories. Each has a file that records its own {@link FileIdentity}: a
 * copy of the files has another one, a snapshot that is mounted beside the original has another path, and a machine image
 * has another {@link HardwareIdentity}. Host names and IP addresses are no evidence, since all of them may change while the
 * disks stay the same. Blocks.
 */
record OriginFiles(Disk disk, List<Path> directories, String name) {
    static final String NAME = "remote-storage.origin";

    private static final Logger LOG = LoggerFactory.getLogger(OriginFiles.class);
    private static final int MAX_BYTES = 1 << 16;

    /**
     * How far the modification time is set back: a birth time is recognized only if the two differ. It must not be a constant,
     * or rsync would skip the file when it refreshes an earlier copy.
     */
    private static final long BACKDATING_MS = Duration.ofMinutes(1).toMillis();

    /** Releases up to 1.2.0 have recorded no hardware. */
    private record Origin(int format, FileIdentity file,
            @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> disks,
            @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> networkCards) {
        HardwareIdentity hardware() {
            return new HardwareIdentity(disks, networkCards);
        }
    }

    /** What a file says, and what it is now. */
    private record Found(Origin recorded, Origin actual) {
        /** @param paths those of all directories, which may have swapped their mount points */
        Optional<String> difference(List<String> paths) {
            String directory = actual.file.directory();
            if (!paths.contains(recorded.file.directory()))
                return Optional.of(directory + " was " + recorded.file.directory());
            if (!actual.file.isSameFileAs(recorded.file))
                return Optional.of("the files in " + directory + " have been copied or restored");
            return actual.hardware().differsFrom(recorded.hardware())
                    ? Optional.of(directory + " is on another disk or machine")
                    : Optional.empty();
        }
    }

    OriginFiles {
        directories = List.copyOf(directories);
    }

    /** The files of remote storage. */
    OriginFiles(Disk disk, List<Path> directories) {
        this(disk, directories, NAME);
    }

    /** Whether a directory that can be read has the file. */
    boolean isRecorded() {
        for (Path directory : directories) {
            try {
                if (disk.exists(directory.resolve(name)))
                    return true;
            } catch (IOException e) {
                LOG.debug("Failed to look for {}: {}", directory.resolve(name), e.toString());
            }
        }
        return false;
    }

    /**
     * Says why the directories are a copy; nothing if one of them is the original, or none has a record. One is enough,
     * since an operator may have replaced the other disks, and the original cannot run without it.
     */
    Optional<String> evidenceOfCopy() throws IOException {
        List<Found> found = new ArrayList<>();
        List<String> evidence = new ArrayList<>();
        List<IOException> failures = new ArrayList<>();
        for (Path directory : directories) {
            try {
                read(directory).ifPresent(found::add);
            } catch (DamagedObjectException | CorruptStateFileException e) {
                evidence.add(directory.resolve(name) + " is damaged");
            } catch (IOException e) {
                failures.add(e);
            }
        }
        if (failures.size() == directories.size())
            throw new IOException("Failed to read " + name + ": " + failures.getFirst(), failures.getFirst());
        List<String> paths = found.stream().map(each -> each.actual.file.directory()).toList();
        for (Found each : found) {
            Optional<String> difference = each.difference(paths);
            if (difference.isEmpty())
                return difference;
            evidence.addFirst(difference.get());
        }
        return evidence.stream().findFirst();
    }

    private Optional<Found> read(Path directory) throws IOException, CorruptStateFileException {
        Path path = directory.resolve(name);
        ByteBuffer content = new AtomicFile(disk, path).read(MAX_BYTES);
        if (content == null)
            return Optional.empty();
        return Optional
                .of(new Found(JsonObject.decode(path.toString(), content, Origin.class), originOf(path)));
    }

    private Origin originOf(Path file) throws IOException {
        HardwareIdentity hardware = disk.hardware(file);
        return new Origin(JsonObject.FORMAT, disk.identity(file), hardware.disks(), hardware.networkCards());
    }

    /** Records the directories as the original. A disk that is full or has failed keeps what it has. */
    void record() {
        for (Path directory : directories) {
            try {
                write(directory);
            } catch (IOException e) {
                LOG.warn("Failed to write {}: {}", directory.resolve(name), e.toString());
            }
        }
    }

    /** Replaces the file as {@link AtomicFile} does, which needs the content before the new file exists. */
    private void write(Path directory) throws IOException {
        Path temporary = directory.resolve(name + AtomicFile.TEMPORARY_SUFFIX);
        disk.delete(temporary);
        try (DiskFile file = disk.open(temporary, Disk.Mode.APPEND)) {
            long modifiedMs = disk.modifiedMs(temporary) - BACKDATING_MS;
            disk.setModifiedMs(temporary, modifiedMs);
            file.append(JsonObject.encode(originOf(temporary)));
            file.force();
            disk.setModifiedMs(temporary, modifiedMs);
        }
        disk.rename(temporary, directory.resolve(name));
        disk.syncDirectory(directory);
    }
}
