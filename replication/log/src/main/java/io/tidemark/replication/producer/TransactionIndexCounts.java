package io.tidemark.replication.producer;

import io.tidemark.common.port.Disk;
import io.tidemark.replication.checkpoint.AtomicFile;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How many entries each {@link TransactionIndex} of a log must have. A segment without aborted transactions has no
 * index, so the indexes alone do not show that one was deleted or truncated. The file {@code aborted-counts} has a line
 * {@code BASE_OFFSET COUNT} for each segment with entries.
 *
 * <p>The file may be outdated, for example after Kafka or an earlier release has used the log: a count that is too high
 * costs one rebuild, and one that is too low is raised when the index is read. Owned by the log's thread.
 */
public final class TransactionIndexCounts {
    public static final String FILE_NAME = "aborted-counts";

    private static final Logger LOG = LoggerFactory.getLogger(TransactionIndexCounts.class);
    private static final int MAX_BYTES = 16 << 20;
    private static final Pattern LINE = Pattern.compile("^(\\d{1,18}) (\\d{1,9})$", Pattern.MULTILINE);

    private final SortedMap<Long, Integer> counts = new TreeMap<>();
    private String onDisk = "";

    private TransactionIndexCounts() {}

    /** The file in a partition's directory. */
    public static AtomicFile file(Disk disk, Path directory) {
        return new AtomicFile(disk, directory.resolve(FILE_NAME));
    }

    /** Reads the counts of a log; there are none if the file is missing. Blocks. */
    public static TransactionIndexCounts read(Disk disk, Path directory) throws IOException {
        TransactionIndexCounts read = new TransactionIndexCounts();
        try {
            String text = file(disk, directory).readText(MAX_BYTES);
            read.onDisk = text == null ? "" : text;
        } catch (CorruptStateFileException e) {
            LOG.warn("Ignoring the counts of aborted transactions: {}", e.getMessage());
        }
        for (Matcher line = LINE.matcher(read.onDisk); line.find();)
            read.set(Long.parseLong(line.group(1)), Integer.parseInt(line.group(2)));
        return read;
    }

    /** The number of entries that the index of a segment must have at least. */
    public int of(long baseOffset) {
        return counts.getOrDefault(baseOffset, 0);
    }

    public void set(long baseOffset, int count) {
        if (count == 0)
            counts.remove(baseOffset);
        else
            counts.put(baseOffset, count);
    }

    /** Returns the lowest base offset with a count that matches a predicate, or -1. */
    public long firstMatching(LongPredicate predicate) {
        return counts.keySet().stream().filter(predicate::test).findFirst().orElse(-1L);
    }

    /** Removes the counts of the segments from an offset on. */
    public void removeFrom(long baseOffset) {
        counts.tailMap(baseOffset).clear();
    }

    /** Removes the counts that are not needed; returns the file's next content, or null if it is up to date. */
    public @Nullable String encodeIfChanged(LongPredicate isNeeded) {
        counts.keySet().removeIf(base -> !isNeeded.test(base));
        StringBuilder text = new StringBuilder();
        counts.forEach((base, count) -> text.append(base).append(' ').append(count).append('\n'));
        return onDisk.contentEquals(text) ? null : text.toString();
    }

    /** Called when a result of {@link #encodeIfChanged} has been written. */
    public void written(String content) {
        onDisk = content;
    }
}
