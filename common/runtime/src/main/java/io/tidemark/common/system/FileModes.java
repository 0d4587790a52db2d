package io.tidemark.common.system;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Objects;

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
    private static final int STICKY = 01000;
    private static final boolean IS_ROOT = "root".equals(System.getProperty("user.name"));

    private FileModes() {}

    /** Returns the attributes to create a file with. */
    static FileAttribute<?>[] attributesOfNew(Path file) {
        return hasModes(file) ? new FileAttribute<?>[] {OWNER_AND_GROUP} : new FileAttribute<?>[0];
    }

    /** See {@link OsDisk#closeToOthers}. */
    static void closeToOthers(Path directory) throws IOException {
        if (!hasModes(directory) || !Files.isDirectory(directory))
            return;
        int mode = (Integer) Files.getAttribute(directory, MODE);
        if ((mode & OTHERS_WRITE) != 0) {
            // A directory like /tmp also has files of this account that are not the node's.
            if ((mode & STICKY) == 0)
                closeEntries(directory);
            return;
        }
        try {
            close(directory, mode);
        } catch (IOException _) {
            // It belongs to another account, as the root of a volume often does.
            closeEntries(directory);
        }
    }

    /** A closed directory covers all that is below it. Tries every entry, and then throws the first failure. */
    private static void closeEntries(Path directory) throws IOException {
        IOException first = null;
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
            for (Path each : entries) {
                try {
                    closeEntry(each);
                } catch (NoSuchFileException _) {
                    // It was deleted meanwhile.
                } catch (IOException e) {
                    first = first == null ? e : first;
                }
            }
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
        if (first != null)
            throw first;
    }

    /** Anybody may have put the entry there, so no link is followed, and root changes only what it owns. */
    private static void closeEntry(Path entry) throws IOException {
        Map<String, Object> found = Files.readAttributes(entry, "unix:mode,uid,isRegularFile,isDirectory",
                NOFOLLOW_LINKS);
        int mode = (Integer) Objects.requireNonNull(found.get("mode"));
        boolean isData = Boolean.TRUE.equals(found.get("isRegularFile"))
                || (Boolean.TRUE.equals(found.get("isDirectory")) && (mode & STICKY) == 0);
        if (isData && (!IS_ROOT || Objects.equals(found.get("uid"), 0)))
            close(entry, mode, NOFOLLOW_LINKS);
    }

    private static void close(Path path, int mode, LinkOption... options) throws IOException {
        if ((mode & OF_OTHERS) != 0)
            Files.setAttribute(path, MODE, mode & PERMISSION_BITS & ~OF_OTHERS, options);
    }

    private static boolean hasModes(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("unix");
    }
}
