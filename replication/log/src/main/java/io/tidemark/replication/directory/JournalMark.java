package io.tidemark.replication.directory;

import io.tidemark.common.port.Disk;
import io.tidemark.replication.checkpoint.AtomicFile;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A suffix of the {@code version} in {@code meta.properties}, which shows that the directory's journal may have records
 * that its segments lack. Kafka and releases without a journal would drop those records, but they refuse a version that
 * they do not know. Stateless; blocks.
 */
final class JournalMark {
    /** Those programs quote the version when they refuse it, and advise to restore the file. */
    static final String SUFFIX = "-with-journal-do-not-edit-but-start-and-stop-the-newer-release";

    private static final Pattern VERSION = Pattern.compile("^(version=.*?)(" + SUFFIX + ")?$",
            Pattern.MULTILINE);

    private JournalMark() {}

    static boolean isSet(Disk disk, Path logDirectory) throws IOException {
        Matcher line = VERSION.matcher(text(file(disk, logDirectory)));
        return line.find() && line.group(2) != null;
    }

    /** Returns when the change is synced to disk. */
    static void set(Disk disk, Path logDirectory, boolean isSet) throws IOException {
        AtomicFile file = file(disk, logDirectory);
        String text = text(file);
        Matcher line = VERSION.matcher(text);
        if (!line.find())
            throw new IOException(file.path() + " is missing, or has no line that begins with version=");
        if (isSet != (line.group(2) != null))
            file.write(line.replaceFirst(isSet ? "$1" + SUFFIX : "$1"));
    }

    /** Returns a version without the mark. */
    static String strip(String version) {
        return version.endsWith(SUFFIX) ? version.substring(0, version.length() - SUFFIX.length()) : version;
    }

    private static AtomicFile file(Disk disk, Path logDirectory) {
        return new AtomicFile(disk, logDirectory.resolve(MetaProperties.FILE_NAME));
    }

    private static String text(AtomicFile file) throws IOException {
        try {
            return Objects.requireNonNullElse(file.readText(MetaProperties.MAX_BYTES), "");
        } catch (CorruptStateFileException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
