package io.tidemark.testing.faults.machine;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/** Packs and unpacks the archives in which files travel to and from containers. */
final class TarFiles {
    private static final int EXECUTABLE = 0100755;

    private TarFiles() {}

    /**
     * Packs files of a directory, as executable files of root.
     *
     * @param name the name of the directory in the archive
     * @param isWanted selects files by their path within the directory
     */
    static void pack(Path directory, String name, Predicate<Path> isWanted, Path archive) throws IOException {
        try (TarArchiveOutputStream out = new TarArchiveOutputStream(
                new BufferedOutputStream(Files.newOutputStream(archive)));
                Stream<Path> files = Files.walk(directory, FileVisitOption.FOLLOW_LINKS)) {
            out.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
            for (Path file : files.filter(Files::isRegularFile).map(directory::relativize).filter(isWanted)
                    .toList()) {
                TarArchiveEntry entry = new TarArchiveEntry(name + "/" + file);
                entry.setSize(Files.size(directory.resolve(file)));
                entry.setMode(EXECUTABLE);
                out.putArchiveEntry(entry);
                Files.copy(directory.resolve(file), out);
                out.closeArchiveEntry();
            }
        }
    }

    /** Unpacks the directories and files of an archive into a directory. */
    static void unpack(Path archive, Path directory) throws IOException {
        try (TarArchiveInputStream in = new TarArchiveInputStream(
                new BufferedInputStream(Files.newInputStream(archive)))) {
            for (TarArchiveEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                Path target = entry.resolveIn(directory);
                if (entry.isDirectory())
                    Files.createDirectories(target);
                else
                    Files.copy(in, target);
            }
        }
    }
}
