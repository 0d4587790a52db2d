package io.tidemark.replication.record;

import io.tidemark.common.port.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;

/** A file as a {@link BatchScanner} reads it. */
public interface FileBytes {
    /**
     * As {@link DiskFile#read}, but it may stop after {@code minBytes} where the rest would have to come from the disk.
     * It may lower the target's limit.
     */
    int read(ByteBuffer target, long position, int minBytes) throws IOException;

    /** Returns a view that reads no more than it must outside a range. */
    default FileBytes mostlyWithin(long from, long to) {
        return (target, position, minBytes) -> {
            int count = Math.clamp(position < from ? 0 : to - position, minBytes, target.remaining());
            return read(target.limit(target.position() + count), position, minBytes);
        };
    }

    /** Returns a view whose reads wait for the disk. */
    static FileBytes of(DiskFile file) {
        return (target, position, _) -> file.read(target, position);
    }

    /** As {@link #of}, for a job that reads in large pieces: it evicts the pages that it has had to load. */
    static FileBytes withoutCaching(DiskFile file) throws IOException {
        file.disableReadAhead();
        return (target, position, _) -> {
            long cached = file.cachedBytes(position, target.remaining());
            int read = file.read(target, position);
            if (cached != DiskFile.UNKNOWN && cached < read)
                file.evict(position + cached, read - cached);
            return read;
        };
    }
}
