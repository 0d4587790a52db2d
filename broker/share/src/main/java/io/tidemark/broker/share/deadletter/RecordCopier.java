package io.tidemark.broker.share.deadletter;

import io.tidemark.broker.produce.RecordChecks;
import io.tidemark.replication.fetch.LogScanner;
import io.tidemark.replication.fetch.LogScanner.Advanced;
import io.tidemark.replication.fetch.LogScanner.AtEnd;
import io.tidemark.replication.fetch.LogScanner.Loaded;
import io.tidemark.replication.fetch.LogScanner.Unreadable;
import io.tidemark.replication.fetch.LogScanner.Unrepaired;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.record.RecordInput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies the keys, values and headers of some records out of the batches of one read. Other records are skipped while
 * they are decompressed, so they take no memory, however large they are. Owned by an I/O thread until the read has ended.
 */
final class RecordCopier implements LogScanner.Visitor {
    private static final Logger LOG = LoggerFactory.getLogger(RecordCopier.class);

    /** The heap of further headers counts towards the size of their record. */
    private static final int FREE_HEADERS = 1_000;

    /**
     * The records to copy.
     *
     * @param last inclusive
     * @param maxRecordBytes copying ends before a larger record
     * @param maxBytes no further record is copied from this size on
     */
    record Wanted(long first, long last, int maxRecordBytes, int maxBytes) {}

    private final Wanted wanted;
    private final Map<Long, RecordContent> copied = new HashMap<>();
    private long nextOffset;
    private long copiedBytes;
    private boolean isAtTooLargeRecord;
    private ByteBuffer lastBatch = ByteBuffer.allocate(0);

    RecordCopier(Wanted wanted) {
        this.wanted = wanted;
        nextOffset = wanted.first();
    }

    /** Returns the contents by offset; records that do not exist have none. */
    Map<Long, RecordContent> copied() {
        return copied;
    }

    /** Returns the offset up to which the contents are known after a read; the first wanted one if none is. */
    long endOffset(TopicPartition source, Loaded result) {
        if (result instanceof Advanced(long next))
            return isDone() ? nextOffset : Math.max(nextOffset, next);
        if (result instanceof AtEnd)
            return wanted.last() + 1;
        if (result instanceof Unrepaired unrepaired && unrepaired.isFinal()) {
            LOG.warn("The dead letter for {} at offset {} has no key and value: {}", source, wanted.first(),
                    unrepaired.damage());
            // The records after it may be in intact batches.
            return wanted.first() + 1;
        }
        if (result instanceof Unreadable(String why))
            LOG.warn("Failed to read the records of {} from offset {}: {}", source, wanted.first(), why);
        return wanted.first();
    }

    /** Returns whether the first wanted record is too large, so that nothing is known. */
    boolean isFirstTooLarge() {
        return isAtTooLargeRecord && nextOffset == wanted.first();
    }

    /** Returns the batch that was read last, which has the record that is too large, if there is one. */
    ByteBuffer lastBatch() {
        return lastBatch;
    }

    private boolean isDone() {
        return isAtTooLargeRecord || nextOffset > wanted.last() || copiedBytes >= wanted.maxBytes();
    }

    @Override
    public boolean visit(RecordBatch batch) {
        lastBatch = batch.buffer().slice(batch.position(), batch.sizeInBytes());
        if (!batch.isControl() && batch.lastOffset() >= nextOffset) {
            try {
                copyRecords(batch);
            } catch (IOException | RuntimeException e) {
                // Decompressors throw various exceptions for malformed data, which no consumer can read either.
                LOG.debug("Failed to read {}", batch, e);
            }
        }
        if (!isDone())
            nextOffset = Math.max(nextOffset, batch.nextOffset());
        return !isDone();
    }

    private void copyRecords(RecordBatch batch) throws IOException {
        long maxBytes = RecordChecks.maxUnpackedBytes(batch.sizeInBytes());
        try (RecordInput records = new RecordInput(batch)) {
            for (int i = 0; i < batch.recordCount() && !isDone(); i++) {
                records.next(maxBytes - records.position());
                copyRecord(batch, records);
            }
        }
    }

    private void copyRecord(RecordBatch batch, RecordInput records) throws IOException {
        long offset = records.offset();
        if (offset > batch.lastOffset())
            throw new IOException("a record has an offset of a later batch");
        if (offset >= nextOffset && offset <= wanted.last()) {
            RecordContent content = readContent(records);
            if (content == null) {
                isAtTooLargeRecord = true;
                nextOffset = offset;
                return;
            }
            copied.put(offset, content);
            copiedBytes += content.bytes();
        }
        records.skipRemaining();
        nextOffset = Math.max(nextOffset, offset + 1);
    }

    /** Returns null if the record is too large. */
    private @Nullable RecordContent readContent(RecordInput records) throws IOException {
        long room = wanted.maxRecordBytes() - records.remaining();
        if (room < 0)
            return null;
        ByteBuffer key = records.bytes(records.number());
        ByteBuffer value = records.bytes(records.number());
        long count = records.number();
        if (count > records.remaining())
            throw new IOException("a record has fewer headers than it declares");
        if (count > Math.max(FREE_HEADERS, room / RecordContent.HEADER_BYTES))
            return null;
        List<Header> headers = new ArrayList<>();
        while (headers.size() < count) {
            ByteBuffer name = records.bytes(records.number());
            if (name == null)
                throw new IOException("a header has no name");
            headers.add(new RecordHeader(name, records.bytes(records.number())));
        }
        return new RecordContent(key, value, headers);
    }
}
