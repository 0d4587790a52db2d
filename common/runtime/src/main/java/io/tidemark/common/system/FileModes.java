package io.tidemark.common.system;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * Keeps accounts other than a file's owner and group away from it. The group keeps what the umask gives it, since
 * containers with several uids and brokers on one NFS share depend on that. Stateless.
 */
final class FileModes {
    private static final FileAttribute<?> OWNER_AND_GROUP = PosixFilePermissions
            .asFileAttribute(PosixFilePermissions.fromString("rw-rw----"));

    /** Unlike the POSIX view, it has the setgid bit, by which the files in a shared directory get its group. */
    private static final String MODE = "unix:mode";
    private static final int PERMISSION_BITS = 07777;
    private static final int OF_OTHERS = 07;
    private static final int OTHERS_WRITE = 02;

    private FileModes() {}

    /** Returns the attributes to create a file with. */
    static FileAttribute<?>[] attributesOfNew(Path file) {
        return hasModes(file) ? new FileAttribute<?>[] {OWNER_AND_GROUP} : new FileAttribute<?>[0];
    }

    /** See {@link OsDisk#closeToOthers}. */
    static void closeToOthers(Path directory) throws IOException {
        if (!hasModes(directory) || !Files.isDirectory(directory))
            return;
        int mode = (Integer) Files.getAttribute(directory, MODE) & PERMISSION_BITS;
        if ((mode & OF_OTHERS) != 0 && (mode & OTHERS_WRITE) == 0)
            Files.setAttribute(directory, MODE, mode & ~OF_OTHERS);
    }

    private static boolean hasModes(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("unix");
    }
}
