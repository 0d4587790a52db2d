package io.tidemark.broker.search;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.produce.BatchFrame;
import io.tidemark.broker.produce.BatchValidation;
import io.tidemark.broker.produce.RecordChecks;
import io.tidemark.common.status.ScanMatch;
import io.tidemark.common.status.ScanRequest;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.LogConfig.Acceptance;
import io.tidemark.replication.log.LogConfig.RecordRules;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.record.RecordInput;
import io.tidemark.testing.fuzz.FuzzInput;
import io.tidemark.testing.fuzz.FuzzTarget;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;

/**
 * A producer's batch: if a leader accepts it, Kafka's consumer and our two other readers find the same records in it.
 * The length and the checksum are repaired first. The input has the records either compressed, which tests the
 * decompression, or before their compression, which tests the parser behind it. The result must be the same in
 * direct memory, where decompression takes its fast path.
 */
public final class BatchFuzzer implements FuzzTarget {
    private static final List<CompressionType> CODECS = List.of(CompressionType.values());
    private static final long NOW_MS = 1_800_000_000_000L;
    private static final int CRC_AT = 17;
    private static final int ATTRIBUTES_AT = 21;

    private final ByteBuffer request = ByteBuffer.allocateDirect(1 << 20);

    @Override
    public List<byte[]> validInputs() {
        List<byte[]> inputs = new ArrayList<>();
        for (int codec = 0; codec < CODECS.size(); codec++) {
            inputs.add(FuzzInput.of(0, 0, 0, 0, sample(CODECS.get(codec))));
            inputs.add(FuzzInput.of(1, 0, 0, codec, sample(CompressionType.NONE)));
            inputs.add(FuzzInput.of(0, 1, codec, 0, sample(CompressionType.NONE)));
        }
        return inputs;
    }

    private static ByteBuffer sample(CompressionType codec) {
        byte[] key = "key".getBytes(UTF_8);
        Header[] headers = {new RecordHeader("name", key), new RecordHeader("", null)};
        return MemoryRecords.withIdempotentRecords(Compression.of(codec).build(), 7, (short) 1, 0,
                new SimpleRecord(NOW_MS, key, new byte[70]), new SimpleRecord(NOW_MS - 100_000, key, null),
                new SimpleRecord(0, key, key, headers)).buffer();
    }

    @Override
    public boolean accepts(byte[] input) throws IOException {
        FuzzInput in = new FuzzInput(input);
        LogConfig config = topic(in.flag(), in.flag(), in.choice(CODECS));
        MemoryRecords sent = MemoryRecords.readableRecords(repaired(in.choice(CODECS), in.rest()));
        if (!(BatchFrame.find(sent,
                ApiKeys.PRODUCE.latestVersion()) instanceof BatchValidation.Valid(ByteBuffer found)))
            return false;
        ByteBuffer direct = request.clear().put(found.duplicate()).flip();
        RecordChecks checks = RecordChecks.read(found, config, NOW_MS, null);
        BatchValidation result = checks.finish();
        assertThat(RecordChecks.check(direct, config, NOW_MS)).isEqualTo(result);
        if (!checks.havePassed() || !(result instanceof BatchValidation.Valid(ByteBuffer stored)))
            return false;
        check(stored);
        return true;
    }

    private static LogConfig topic(boolean isCompacted, boolean recompresses, CompressionType codec) {
        RecordRules rules = new RecordRules(isCompacted, Integer.MAX_VALUE,
                recompresses ? Compression.of(codec).build() : null, null);
        return LogConfig.DEFAULT
                .with(new Acceptance(1 << 20, false, Long.MAX_VALUE, 3_600_000, rules, false));
    }

    /** Compresses the records of a batch, and gives it the right length and checksum. */
    public static ByteBuffer repaired(CompressionType codec, byte[] batch) throws IOException {
        if (batch.length < RecordBatch.HEADER_BYTES)
            return ByteBuffer.wrap(batch);
        batch[ATTRIBUTES_AT + 1] |= codec.id;
        ByteBufferOutputStream out = new ByteBufferOutputStream(batch.length);
        out.write(batch, 0, RecordBatch.HEADER_BYTES);
        try (OutputStream records = Compression.of(codec).build().wrapForOutput(out, RecordBatch.MAGIC)) {
            records.write(batch, RecordBatch.HEADER_BYTES, batch.length - RecordBatch.HEADER_BYTES);
        }
        ByteBuffer bytes = out.buffer().flip();
        CRC32C crc = new CRC32C();
        crc.update(bytes.duplicate().position(ATTRIBUTES_AT));
        return bytes.putInt(RecordBatch.LENGTH_AT, bytes.limit() - RecordBatch.LENGTH_PREFIX_BYTES)
                .putInt(CRC_AT, (int) crc.getValue());
    }

    private static void check(ByteBuffer stored) throws IOException {
        RecordBatch batch = new RecordBatch().wrap(stored, 0);
        RecordCursor cursor = new RecordCursor(RecordRules.MAX_UNPACKED_BYTES);
        cursor.open(batch);
        long offset = 0;
        long maxTimestampMs = RecordBatch.NO_TIMESTAMP;
        try (RecordInput stream = new RecordInput(batch)) {
            for (Record consumed : MemoryRecords.readableRecords(stored).records()) {
                assertThat(consumed.offset()).isEqualTo(offset++);
                maxTimestampMs = Math.max(maxTimestampMs, consumed.timestamp());
                assertNext(stream, consumed);
                assertNext(cursor, consumed);
            }
        }
        assertThat(batch.isIntact()).isTrue();
        assertThat(batch.nextOffset()).isEqualTo(offset);
        assertThat(batch.maxTimestamp()).isEqualTo(maxTimestampMs);
    }

    private static void assertNext(RecordInput stream, Record expected) throws IOException {
        stream.next(Integer.MAX_VALUE);
        assertThat(stream.offsetDelta()).isEqualTo(expected.offset());
        assertThat(stream.bytes(stream.number())).isEqualTo(expected.key());
        assertThat(stream.bytes(stream.number())).isEqualTo(expected.value());
        stream.skipRemaining();
    }

    private static void assertNext(RecordCursor cursor, Record expected) throws IOException {
        assertThat(cursor.next()).isTrue();
        ScanMatch match = cursor.toMatch(ScanRequest.getDefaultInstance());
        assertThat(match.getOffset()).isEqualTo(expected.offset());
        assertThat(match.getTimestamp()).isEqualTo(expected.timestamp());
        assertThat(match.hasValue() ? match.getValue().asReadOnlyByteBuffer() : null)
                .isEqualTo(expected.value());
        assertThat(match.getHeadersCount()).isEqualTo(expected.headers().length);
    }

    /** Each reader takes buffers of the block size that LZ4 declares, up to 4 MiB. */
    @Override
    public long maxAllocatedBytes() {
        return 64 << 20;
    }
}
