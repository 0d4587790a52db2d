package io.tidemark.testing.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.record.internal.FileLogInputStream.FileChannelRecordBatch;
import org.apache.kafka.common.record.internal.FileRecords;
import org.jspecify.annotations.Nullable;

/**
 * The batches of a partition's log files that lie entirely below an offset, in their order, one at a time. They are
 * read with Kafka's own classes.
 */
public final class LogBatches implements AutoCloseable {
    private final long end;
    private final Iterator<Path> segments;
    private @Nullable FileRecords segment;
    private Iterator<FileChannelRecordBatch> batches = Collections.emptyIterator();

    /** @param directory the partition's directory; without it there are no batches */
    public LogBatches(Path directory, long end) throws IOException {
        this.end = end;
        segments = segments(directory).iterator();
    }

    /** Returns the next batch, or null after the last one. It can be read until the next call. */
    public @Nullable FileChannelRecordBatch next() throws IOException {
        while (!batches.hasNext()) {
            if (!segments.hasNext())
                return null;
            close();
            segment = FileRecords.open(segments.next().toFile(), false);
            batches = segment.batches().iterator();
        }
        FileChannelRecordBatch next = batches.next();
        return next.lastOffset() < end ? next : null;
    }

    /** Returns the base offset of the first segment in a partition's directory. */
    public static long startOffset(Path directory) throws IOException {
        return segments(directory).stream().findFirst()
                .map(file -> Long.parseLong(file.getFileName().toString().replace(".log", ""))).orElse(0L);
    }

    private static List<Path> segments(Path directory) throws IOException {
        if (!Files.isDirectory(directory))
            return List.of();
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(".log")).sorted().toList();
        }
    }

    @Override
    public void close() throws IOException {
        if (segment != null)
            segment.close();
        segment = null;
    }
}
