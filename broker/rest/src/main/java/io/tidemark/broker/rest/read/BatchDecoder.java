package io.tidemark.broker.rest.read;

import io.tidemark.broker.rest.call.RestError;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.record.RecordInput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.LongPredicate;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;

/** Decodes the records of one reply from fetched batches, and bounds their size. Owned by one thread. */
public final class BatchDecoder {
    /** The most that the records of a reply take once they are decompressed. A larger record is omitted. */
    public static final int MAX_DECODED_BYTES = 4 << 20;
    /** What a header counts beside its content, since it becomes several objects. */
    private static final long BYTES_PER_HEADER = 64;

    private static final String TOO_LARGE = "The record has more than " + MAX_DECODED_BYTES
            + " bytes, which is the limit over HTTP; read it with a Kafka client.";

    private final List<FetchedRecord> records = new ArrayList<>();
    private long bytes;

    public List<FetchedRecord> records() {
        return records;
    }

    /** Returns the batches of a response. Its last one may be cut off, and is left out then. */
    public static List<RecordBatch> batches(BaseRecords fetched) {
        ByteBuffer buffer = ((MemoryRecords) fetched).buffer().slice();
        List<RecordBatch> batches = new ArrayList<>();
        for (int at = 0; buffer.limit() - at >= RecordBatch.HEADER_BYTES;) {
            RecordBatch batch = new RecordBatch().wrap(buffer, at);
            if (batch.sizeInBytes() < RecordBatch.HEADER_BYTES || batch.sizeInBytes() > buffer.limit() - at)
                break;
            batches.add(batch);
            at += batch.sizeInBytes();
        }
        return batches;
    }

    /**
     * Adds the wanted records of a batch. It stops before one that would exceed a limit, unless that is the first.
     *
     * @return the offset at which it has stopped; the batch's next offset if it has read all
     */
    public long decode(int partition, RecordBatch batch, LongPredicate isWanted, int maxRecords,
            long maxBytes) {
        if (!batch.isIntact())
            throw damaged(batch, "its checksum is wrong");
        try (RecordInput in = new RecordInput(batch)) {
            for (int i = 0; i < batch.recordCount(); i++) {
                in.next(Integer.MAX_VALUE);
                long offset = batch.baseOffset() + in.offsetDelta();
                if (isWanted.test(offset)) {
                    if (records.size() >= maxRecords
                            || (!records.isEmpty() && bytes + in.remaining() > maxBytes))
                        return offset;
                    FetchedRecord record = read(partition, offset, in);
                    // It may fit into a reply of its own.
                    if (record.omission() != null && bytes > 0)
                        return offset;
                    records.add(record);
                }
                in.skipRemaining();
            }
            return batch.nextOffset();
        } catch (IOException | KafkaException e) {
            throw damaged(batch, String.valueOf(e.getMessage()));
        }
    }

    /** Adds a record of a batch that cannot be read, unless it came before the damage. */
    public void addUnlessDecoded(FetchedRecord omitted) {
        if (records.isEmpty() || records.getLast().partition() != omitted.partition()
                || records.getLast().offset() < omitted.offset())
            records.add(omitted);
    }

    private FetchedRecord read(int partition, long offset, RecordInput in) throws IOException {
        FetchedRecord omitted = FetchedRecord.omitted(partition, offset, in.timestampMs(), TOO_LARGE);
        long total = bytes + in.remaining();
        if (total > MAX_DECODED_BYTES)
            return omitted;
        byte[] key = field(in);
        byte[] value = field(in);
        long headerCount = in.number();
        total += BYTES_PER_HEADER * Math.clamp(headerCount, 0, MAX_DECODED_BYTES);
        if (total > MAX_DECODED_BYTES)
            return omitted;
        List<Header> headers = new ArrayList<>();
        for (int i = 0; i < headerCount; i++)
            headers.add(new RecordHeader(
                    new String(Objects.requireNonNullElse(field(in), new byte[0]), StandardCharsets.UTF_8),
                    field(in)));
        bytes = total;
        return new FetchedRecord(partition, offset, in.timestampMs(), key, value, headers, null);
    }

    @SuppressWarnings("ByteBufferBackingArray") // The buffer wraps a whole array of its own.
    private static byte @Nullable [] field(RecordInput in) throws IOException {
        ByteBuffer field = in.bytes(in.number());
        return field == null ? null : field.array();
    }

    private static RestError damaged(RecordBatch batch, String why) {
        return new RestError(500, 500,
                "The batch at offset " + batch.baseOffset() + " cannot be read: " + why);
    }
}
