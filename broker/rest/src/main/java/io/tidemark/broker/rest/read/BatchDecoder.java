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
            while (in.advance(Integer.MAX_VALUE)) {
                if (!isWanted.test(in.offset()))
                    continue;
                if (records.size() >= maxRecords || (!records.isEmpty() && bytes + in.remaining() > maxBytes))
                    return in.offset();
                FetchedRecord record = read(partition, in.offset(), in);
                // It may fit into a reply of its own.
                if (record.omission() != null && bytes > 0)
                    return in.offset();
                records.add(record);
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
