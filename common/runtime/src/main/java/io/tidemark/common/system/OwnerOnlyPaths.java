package io.tidemark.common.system;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The files and directories that only their owner may use ({@link Disk#restrictToOwner}). Safe on any thread. */
final class OwnerOnlyPaths {
    private static final Set<PosixFilePermission> OF_OWNER = PosixFilePermissions.fromString("rwx------");
    private static final FileAttribute<?> READ_WRITE = PosixFilePermissions
            .asFileAttribute(PosixFilePermissions.fromString("rw-------"));

    /** None is below another, so a node has no more than it has kinds of secrets. */
    private final Set<Path> roots = ConcurrentHashMap.newKeySet();

    void add(Path path) throws IOException {
        if (!path.getFileSystem().supportedFileAttributeViews().contains("posix"))
            return;
        if (!covers(path))
            roots.add(path.toAbsolutePath());
        if (!Files.exists(path))
            return;
        try (Stream<Path> all = Files.walk(path.toRealPath())) {
            for (Path each : all.filter(found -> !Files.isSymbolicLink(found)).toList()) {
                Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(each);
                if (permissions.retainAll(OF_OWNER))
                    Files.setPosixFilePermissions(each, permissions);
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** The attributes to create a file with. */
    FileAttribute<?>[] attributesOfNew(Path file) {
        return covers(file) ? new FileAttribute<?>[] {READ_WRITE} : FileModes.attributesOfNew(file);
    }

    private boolean covers(Path path) {
        return !roots.isEmpty() && roots.stream().anyMatch(path.toAbsolutePath()::startsWith);
    }
}
