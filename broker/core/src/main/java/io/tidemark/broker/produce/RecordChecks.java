package io.tidemark.broker.produce;

import io.tidemark.common.wire.ScheduleHeaders;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.LogConfig.Acceptance;
import io.tidemark.replication.log.LogConfig.RecordRules;
import io.tidemark.replication.log.LogConfig.ScheduleHandling;
import io.tidemark.replication.record.BatchMemory;
import io.tidemark.replication.record.BatchRewrite;
import io.tidemark.replication.record.CompressionHeaderCheck;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.record.SnappyLibrary;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.compress.Lz4BlockInputStream;
import org.apache.kafka.common.errors.RecordBatchTooLargeException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Validates all records of a producer's batch and corrects its header. The header determines the retention of a
 * segment and the offsets of the records, and some clients send wrong values (Sarama before 1.45.1 omits the greatest
 * timestamp). Records that a consumer could not read are refused. If the topic is configured with another codec than
 * the producer's, the batch is compressed again.
 *
 * <p>Checks that need only the header are left to the log, which makes them for every batch. So is the checksum,
 * which is computed here only before a batch is refused or changed.
 */
public final class RecordChecks {
    /** The maximum number of invalid records that are reported for a batch. */
    public static final int MAX_INVALID_RECORDS = 100;

    /**
     * The maximum ratio of a batch's uncompressed to its compressed size, unless the uncompressed size is below
     * {@link RecordRules#MAX_UNPACKED_BYTES}. It bounds the work that a small request can cause.
     */
    static final int MAX_DECOMPRESSION_RATIO = 64;

    private static final int CODECS = CompressionType.values().length;
    /** Also in the message of the batch, since some clients show no other. */
    private static final String STRAY_SCHEDULE = "A record with the header " + ScheduleHeaders.TARGET_TOPIC
            + " would never be delivered from this topic. Write it to a topic with scheduler.enable=true, or set"
            + " scheduler.enable=false on this one to store such records.";

    private final RecordBatch batch = new RecordBatch();
    private final ByteBuffer bytes;
    private final Acceptance acceptance;
    private final RecordRules rules;
    private final long nowMs;
    private final @Nullable FieldObserver observer;
    private final List<BatchValidation.InvalidRecord> bad = new ArrayList<>(0);
    private int invalidCount;
    private long maxTimestampMs = RecordBatch.NO_TIMESTAMP;
    private boolean areOffsetsSequential = true;
    private boolean hasStraySchedule;
    private @Nullable BatchValidation failure;

    private RecordChecks(ByteBuffer bytes, Acceptance acceptance, long nowMs,
            @Nullable FieldObserver observer) {
        this.bytes = bytes;
        this.acceptance = acceptance;
        this.rules = acceptance.records();
        this.nowMs = nowMs;
        this.observer = observer;
        batch.wrap(bytes, bytes.position());
    }

    /**
     * Validates a batch and corrects it in place.
     *
     * @param bytes one batch that {@link BatchFrame} has found
     * @param nowMs the broker's current time
     */
    public static BatchValidation check(ByteBuffer bytes, LogConfig config, long nowMs) {
        return read(bytes, config, nowMs, null).finish();
    }

    /** The first half of {@link #check}: reads the records, and changes nothing. */
    public static RecordChecks read(ByteBuffer bytes, LogConfig config, long nowMs,
            @Nullable FieldObserver observer) {
        RecordChecks checks = new RecordChecks(bytes, config.acceptance(), nowMs, observer);
        checks.failure = checks.findFailure();
        return checks;
    }

    /** Returns whether all records were read and are valid. */
    public boolean havePassed() {
        return failure == null;
    }

    /** Returns whether a configuration has the rules by which the records were read. */
    public boolean applyTo(LogConfig config) {
        return acceptance.equals(config.acceptance());
    }

    /** The second half of {@link #check}. A batch that is compressed again takes its memory only now. */
    public BatchValidation finish() {
        try {
            return failure == null ? corrected() : failure;
        } catch (IOException | RuntimeException e) {
            return unreadable(e);
        }
    }

    private @Nullable BatchValidation findFailure() {
        if (!isHeaderAcceptable())
            return unchanged();
        try {
            readAll();
        } catch (IOException | RuntimeException e) {
            // Decompressors throw various exceptions for malformed data.
            return unreadable(e);
        }
        return invalidCount == 0 ? null
                : refused(new BatchValidation.Invalid(bad.getFirst().error(),
                        invalidCount + " of the batch's records were rejected."
                                + (hasStraySchedule ? " " + STRAY_SCHEDULE : ""),
                        List.copyOf(bad)));
    }

    private BatchValidation unreadable(Exception cause) {
        if (cause instanceof RecordScanner.TooLarge || cause instanceof RecordBatchTooLargeException)
            return refused(new BatchValidation.Invalid(Errors.MESSAGE_TOO_LARGE,
                    "The batch is too large: " + cause.getMessage() + "."));
        return refused(new BatchValidation.Invalid(Errors.INVALID_RECORD,
                "Failed to read the records of the batch (%s): %s.".formatted(codec().name,
                        cause.getMessage())));
    }

    private BatchValidation unchanged() {
        return new BatchValidation.Valid(bytes);
    }

    /**
     * Refuses a batch with an intact checksum. One that was damaged in transit is passed on, and the log refuses it
     * as corrupt.
     */
    public BatchValidation refused(BatchValidation.Invalid why) {
        return batch.isIntact() ? why : unchanged();
    }

    private CompressionType codec() {
        return CompressionType.forId(batch.codec());
    }

    /** Returns whether the log would accept the header; else the records need not be read. */
    private boolean isHeaderAcceptable() {
        int count = batch.recordCount();
        return batch.codec() < CODECS && !batch.isControl()
                && batch.sizeInBytes() <= acceptance.maxMessageBytes() && count > 0
                && batch.lastOffsetDelta() == count - 1 && batch.baseOffset() == 0;
    }

    // ---- reading the records

    private void readAll() throws IOException {
        ByteBuffer records = batch.records();
        CompressionType codec = codec();
        if (codec == CompressionType.NONE) {
            readAll(new RecordScanner(records, maxRecordBytes()));
            return;
        }
        if (!CompressionHeaderCheck.isPlausible(codec, records))
            throw new IOException("the data does not match the codec");
        BatchMemory.requireForCodec(batch);
        SnappyLibrary.requireFor(codec.id);
        ByteBuffer decompressed = DirectDecompression.decompress(codec, records);
        if (decompressed != null) {
            readAll(new RecordScanner(decompressed, maxRecordBytes()));
            return;
        }
        DecompressionBuffers decompressionBuffers = DecompressionBuffers.ofThread();
        try (InputStream in = decompressing(codec, batch.records(), decompressionBuffers.buffers())) {
            readAll(new RecordScanner(in, decompressionBuffers.window(), maxRecordBytes(),
                    maxUnpackedBytes(batch.sizeInBytes())));
        }
    }

    /** Kafka's wrapper for LZ4 ends at an empty block, and would hide what other clients read behind it. */
    private static InputStream decompressing(CompressionType codec, ByteBuffer records,
            BufferSupplier buffers) throws IOException {
        return codec == CompressionType.LZ4 ? new Lz4BlockInputStream(records, buffers, false)
                : Compression.of(codec).build().wrapForInput(records, RecordBatch.MAGIC, buffers);
    }

    /** Returns the maximum record size. Earlier releases cannot compact larger records. */
    private long maxRecordBytes() {
        if (batch.codec() == CompressionType.NONE.id)
            return Long.MAX_VALUE;
        return rules.keysNeeded() ? Math.min(rules.maxRecordBytes(), RecordRules.MAX_UNPACKED_BYTES)
                : rules.maxRecordBytes();
    }

    /** Returns the maximum size of a batch's records when they are decompressed. */
    public static long maxUnpackedBytes(int batchBytes) {
        return Math.max(RecordRules.MAX_UNPACKED_BYTES, (long) MAX_DECOMPRESSION_RATIO * batchBytes);
    }

    private void readAll(RecordScanner scanner) throws IOException {
        int count = batch.recordCount();
        long baseMs = batch.baseTimestamp();
        scanner.setObserver(observer);
        TypicalRecords typical = new TypicalRecords(baseMs, oldestMs(), newestMs(), rules.keysNeeded(),
                maxRecordBytes(), observer);
        int index = 0;
        while (true) {
            if (!setsLogAppendTime())
                index = scanner.skipTypical(typical, index, count);
            if (index == count)
                break;
            scanner.next(index);
            areOffsetsSequential &= scanner.offsetDelta() == index;
            if (scanner.isSchedule() && rules.schedules() == ScheduleHandling.REFUSE)
                refuseSchedule(index);
            checkRecord(index++, scanner.hasKey(), baseMs + scanner.timestampDelta());
        }
        maxTimestampMs = Math.max(maxTimestampMs, typical.maxTimestampMs());
        if (!scanner.isAtEnd())
            throw new IOException("there are more records than the " + count + " declared");
        if (isRebuilt() && scanner.bytes() > RecordRules.MAX_UNPACKED_BYTES)
            throw new RecordScanner.TooLarge("to be recompressed, its records may have "
                    + RecordRules.MAX_UNPACKED_BYTES + " bytes, and have " + scanner.bytes());
    }

    private void refuseSchedule(int index) {
        hasStraySchedule = true;
        refuse(index, Errors.INVALID_RECORD, () -> STRAY_SCHEDULE);
    }

    private void checkRecord(int index, boolean hasKey, long timestampMs) {
        maxTimestampMs = Math.max(maxTimestampMs, timestampMs);
        if (rules.keysNeeded() && !hasKey)
            refuse(index, Errors.INVALID_RECORD,
                    () -> "A compacted topic does not accept records without a key.");
        if (setsLogAppendTime()) {
            refuse(index, Errors.INVALID_TIMESTAMP,
                    () -> "A producer must not set the timestamp type LogAppendTime.");
        } else if (timestampMs != RecordBatch.NO_TIMESTAMP
                && (timestampMs < oldestMs() || timestampMs > newestMs())) {
            refuse(index, Errors.INVALID_TIMESTAMP,
                    () -> "The timestamp %d is more than %d ms before or %d ms after the broker's time, %d."
                            .formatted(timestampMs, acceptance.timestampBeforeMaxMs(),
                                    acceptance.timestampAfterMaxMs(), nowMs));
        }
    }

    /** Returns whether the producer has set a timestamp type that only the broker may set for this topic. */
    private boolean setsLogAppendTime() {
        return acceptance.logAppendTime() && batch.isLogAppendTime();
    }

    private long oldestMs() {
        boolean isUnbounded = acceptance.logAppendTime()
                || acceptance.timestampBeforeMaxMs() == Long.MAX_VALUE;
        return isUnbounded ? Long.MIN_VALUE : nowMs - acceptance.timestampBeforeMaxMs();
    }

    private long newestMs() {
        long newest = nowMs + acceptance.timestampAfterMaxMs();
        return acceptance.logAppendTime() || newest < nowMs ? Long.MAX_VALUE : newest;
    }

    private void refuse(int index, Errors error, Supplier<String> why) {
        invalidCount++;
        if (bad.size() < MAX_INVALID_RECORDS)
            bad.add(new BatchValidation.InvalidRecord(index, error, why.get()));
    }

    // ---- correcting the batch

    private boolean isRebuilt() {
        Compression wanted = rules.compression();
        return !areOffsetsSequential || (wanted != null && wanted.type() != codec());
    }

    private BatchValidation corrected() throws IOException {
        boolean isRight = batch.hasValidProducerHeader(maxTimestampMs) && !isRebuilt();
        if (isRight || !batch.isIntact())
            return unchanged();
        batch.correctProducerHeader(maxTimestampMs);
        return isRebuilt() ? rebuilt() : unchanged();
    }

    private BatchValidation rebuilt() throws IOException {
        Compression wanted = rules.compression();
        Compression codec = wanted == null ? Compression.of(codec()).build() : wanted;
        SnappyLibrary.requireFor(codec.type().id);
        ByteBuffer rebuilt = BatchRewrite.recompressed(batch, codec, acceptance.maxMessageBytes(),
                DecompressionBuffers.ofThread().buffers());
        if (rebuilt != null)
            return new BatchValidation.Valid(rebuilt);
        return new BatchValidation.Invalid(Errors.MESSAGE_TOO_LARGE,
                "With the topic's compression (%s), the batch exceeds max.message.bytes, which is %d."
                        .formatted(codec.type().name, acceptance.maxMessageBytes()));
    }
}
