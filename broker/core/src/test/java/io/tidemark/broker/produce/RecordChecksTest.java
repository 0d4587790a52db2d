package io.tidemark.broker.produce;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.tidemark.broker.produce.BatchValidation.Invalid;
import io.tidemark.broker.produce.BatchValidation.InvalidRecord;
import io.tidemark.broker.produce.BatchValidation.Valid;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.LogConfig.Acceptance;
import io.tidemark.replication.log.LogConfig.RecordRules;
import io.tidemark.replication.record.BatchMemory;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.sim.SeededRandomness;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.internals.ByteUtils;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RecordChecksTest {
    private static final long NOW = 1_700_000_000_000L;
    private static final int CRC_AT = 17;
    private static final int ATTRIBUTES_AT = 21;
    private static final List<Compression> CODECS = List.of(Compression.NONE, Compression.gzip().build(),
            Compression.snappy().build(), Compression.lz4().build(), Compression.zstd().build());

    private static LogConfig config(RecordRules rules) {
        return config(false, Long.MAX_VALUE, 1_000, rules);
    }

    private static LogConfig config(boolean logAppendTime, long beforeMs, long afterMs, RecordRules rules) {
        return LogConfig.DEFAULT
                .with(new Acceptance(1 << 20, logAppendTime, beforeMs, afterMs, rules, false));
    }

    private static RecordRules keys() {
        return new RecordRules(true, Integer.MAX_VALUE, null, null);
    }

    private static SimpleRecord record(long timestampMs, @Nullable String key, String value) {
        return new SimpleRecord(timestampMs, key == null ? null : key.getBytes(UTF_8), value.getBytes(UTF_8));
    }

    private static ByteBuffer batch(Compression codec, SimpleRecord... records) {
        return MemoryRecords.withRecords(codec, records).buffer();
    }

    private static ByteBuffer withAttributes(ByteBuffer batch, int attributes) {
        batch.putShort(ATTRIBUTES_AT, (short) attributes);
        return withChecksum(batch);
    }

    private static ByteBuffer withChecksum(ByteBuffer batch) {
        CRC32C crc = new CRC32C();
        crc.update(batch.duplicate().position(ATTRIBUTES_AT));
        return batch.putInt(CRC_AT, (int) crc.getValue());
    }

    private static Invalid bad(BatchValidation validation) {
        assertThat(validation).isInstanceOf(Invalid.class);
        return (Invalid) validation;
    }

    private static List<Integer> indexes(Invalid invalid) {
        return invalid.records().stream().map(InvalidRecord::index).toList();
    }

    @Test
    void recordWithoutAKeyIsRefusedInACompactedTopic() {
        for (Compression codec : CODECS) {
            ByteBuffer batch = batch(codec, record(NOW, "k", "v"), record(NOW, null, "w"),
                    record(NOW, null, "x"));
            Invalid invalid = bad(RecordChecks.check(batch, config(keys()), NOW));
            assertThat(invalid.error()).isEqualTo(Errors.INVALID_RECORD);
            assertThat(indexes(invalid)).isEqualTo(List.of(1, 2));
            assertThat(RecordChecks.check(batch, config(RecordRules.DEFAULT), NOW))
                    .isEqualTo(new Valid(batch));
        }
    }

    @Test
    void emptyKeyIsAccepted() {
        ByteBuffer batch = batch(Compression.NONE, record(NOW, "", "v"));
        assertThat(RecordChecks.check(batch, config(keys()), NOW)).isEqualTo(new Valid(batch));
    }

    @Test
    void invalidTimestampsAreReportedPerRecord() {
        ByteBuffer batch = batch(Compression.lz4().build(), record(NOW, "a", ""),
                record(NOW + 1_001, "b", ""),
                record(NOW - 501, "c", ""), record(-1, "d", ""));
        Invalid invalid = bad(RecordChecks.check(batch, config(false, 500, 1_000, RecordRules.DEFAULT), NOW));
        assertThat(invalid.error()).isEqualTo(Errors.INVALID_TIMESTAMP);
        assertThat(indexes(invalid)).isEqualTo(List.of(1, 2));
    }

    @Test
    void timestampsNeedNotBeInOrder() {
        ByteBuffer batch = batch(Compression.NONE, record(NOW, "a", ""), record(NOW - 501, "b", ""));
        assertThat(
                indexes(bad(RecordChecks.check(batch, config(false, 500, 1_000, RecordRules.DEFAULT), NOW))))
                .isEqualTo(List.of(1));
    }

    @Test
    void withLogAppendTimeTimestampsAreNotChecked() {
        ByteBuffer batch = batch(Compression.NONE, record(NOW + 100_000, "a", ""));
        assertThat(RecordChecks.check(batch, config(true, 500, 1_000, RecordRules.DEFAULT), NOW))
                .isEqualTo(new Valid(batch));
    }

    @Test
    void withLogAppendTimeABatchThatSetsItIsRefused() {
        ByteBuffer batch = withAttributes(batch(Compression.NONE, record(NOW, "a", "")), 0x08);
        Invalid invalid = bad(RecordChecks.check(batch, config(true, 500, 1_000, RecordRules.DEFAULT), NOW));
        assertThat(invalid.error()).isEqualTo(Errors.INVALID_TIMESTAMP);
        assertThat(indexes(invalid)).isEqualTo(List.of(0));
    }

    @Test
    void overflowingTimestampBoundsAreIgnored() {
        ByteBuffer batch = batch(Compression.NONE, record(Long.MAX_VALUE, "a", ""), record(0, "b", ""));
        assertThat(RecordChecks.check(batch, config(false, Long.MAX_VALUE, Long.MAX_VALUE, keys()), NOW))
                .isEqualTo(new Valid(batch));
    }

    @Test
    void numberOfReportedRecordsIsLimited() {
        SimpleRecord[] records = new SimpleRecord[RecordChecks.MAX_INVALID_RECORDS + 50];
        for (int i = 0; i < records.length; i++)
            records[i] = record(NOW, null, "");
        Invalid invalid = bad(
                RecordChecks.check(batch(Compression.zstd().build(), records), config(keys()), NOW));
        assertThat(invalid.records()).hasSize(RecordChecks.MAX_INVALID_RECORDS);
        assertThat(invalid.why()).contains(String.valueOf(records.length));
    }

    @Test
    void batchIsRecompressedWithTheTopicsCodec() {
        for (Compression from : CODECS) {
            for (Compression to : CODECS) {
                ByteBuffer sent = MemoryRecords.withIdempotentRecords(from, 77, (short) 3, 12,
                        record(NOW, "k", "v".repeat(300)), record(NOW + 5, null, "w")).buffer();
                BatchValidation validation = RecordChecks.check(sent,
                        config(new RecordRules(false, Integer.MAX_VALUE, to, null)), NOW);
                assertThat(validation).isInstanceOf(Valid.class);
                MutableRecordBatch kept = only(((Valid) validation).batch());
                MutableRecordBatch before = only(sent);
                assertThat(kept.compressionType()).isEqualTo(to.type());
                kept.ensureValid();
                assertThat(kept.producerId()).isEqualTo(77);
                assertThat(kept.producerEpoch()).isEqualTo((short) 3);
                assertThat(kept.baseSequence()).isEqualTo(12);
                assertThat(kept.maxTimestamp()).isEqualTo(NOW + 5);
                assertThat(all(kept)).isEqualTo(all(before));
            }
        }
    }

    private static MutableRecordBatch only(ByteBuffer bytes) {
        return MemoryRecords.readableRecords(bytes.slice()).batches().iterator().next();
    }

    private static List<String> all(MutableRecordBatch batch) {
        List<String> all = new ArrayList<>();
        for (Record each : batch)
            all.add(each.offset() + " " + each.timestamp() + " " + each.keySize() + " "
                    + UTF_8.decode(each.value().duplicate()));
        return all;
    }

    @Test
    void recompressionEndsAtTheTopicsLimit() {
        SimpleRecord large = new SimpleRecord(NOW, new byte[600_000]);
        Invalid invalid = bad(RecordChecks.check(batch(Compression.zstd().build(), large, large, large),
                config(new RecordRules(false, Integer.MAX_VALUE, Compression.NONE, null)), NOW));

        assertThat(invalid.error()).isEqualTo(Errors.MESSAGE_TOO_LARGE);
        assertThat(invalid.why()).contains("compression (none)", "max.message.bytes");
    }

    @Test
    void uncompressedRecordsWithACodecAreRefused() {
        for (int codec = 1; codec < CODECS.size(); codec++) {
            ByteBuffer batch = withAttributes(batch(Compression.NONE, record(NOW, "k", "value")), codec);
            assertThat(bad(RecordChecks.check(batch, config(RecordRules.DEFAULT), NOW)).error())
                    .as("codec %d", codec).isEqualTo(Errors.INVALID_RECORD);
        }
    }

    @Test
    void rawSnappyBlockIsAccepted() {
        ByteBuffer streamed = batch(Compression.snappy().build(), record(NOW, "k", "v".repeat(100)));
        int blockAt = RecordBatch.HEADER_BYTES + 16 + 4;
        ByteBuffer block = ByteBuffer.allocate(streamed.remaining() - 20);
        block.put(streamed.slice(0, RecordBatch.HEADER_BYTES))
                .put(streamed.slice(blockAt, streamed.remaining() - blockAt)).flip();
        block.putInt(8, block.remaining() - RecordBatch.LENGTH_PREFIX_BYTES);
        withChecksum(block);
        assertThat(RecordChecks.check(block, config(RecordRules.DEFAULT), NOW)).isEqualTo(new Valid(block));
    }

    @Test
    void snappyBlockThatDeclaresGigabytesIsRefusedBeforeAllocation() {
        ByteBuffer batch = batch(Compression.snappy().build(), record(NOW, "k", "v".repeat(100)));
        batch.putInt(RecordBatch.HEADER_BYTES + 16, Integer.MAX_VALUE);
        assertThat(bad(RecordChecks.check(withChecksum(batch), config(keys()), NOW)).error())
                .isEqualTo(Errors.INVALID_RECORD);
        ByteBuffer block = batch(Compression.snappy().build(), record(NOW, "k", "v".repeat(100)));
        block.putInt(RecordBatch.HEADER_BYTES + 20, 0xffffff7f);
        assertThat(bad(RecordChecks.check(withChecksum(block), config(keys()), NOW)).error())
                .isEqualTo(Errors.INVALID_RECORD);
    }

    @Test
    void decompressedSizeIsLimited() {
        SimpleRecord large = new SimpleRecord(NOW, new byte[1], new byte[RecordRules.MAX_UNPACKED_BYTES]);
        ByteBuffer bomb = batch(Compression.zstd().build(), large);
        assertThat(bomb.remaining()).isLessThan(1 << 16);
        assertThat(bad(RecordChecks.check(bomb, config(keys()), NOW)).error())
                .isEqualTo(Errors.MESSAGE_TOO_LARGE);
        ByteBuffer record = batch(Compression.gzip().build(), record(NOW, "k", "v".repeat(1_000)));
        assertThat(bad(RecordChecks.check(record, config(new RecordRules(false, 1_000, null, null)), NOW))
                .error())
                .isEqualTo(Errors.MESSAGE_TOO_LARGE);
    }

    @Test
    void wrongRecordCountIsRefused() {
        for (Compression codec : CODECS) {
            for (int count : new int[] {1, 3}) {
                ByteBuffer batch = batch(codec, record(NOW, "a", "x"), record(NOW, "b", "y"));
                batch.putInt(57, count).putInt(23, count - 1);
                assertThat(bad(RecordChecks.check(withChecksum(batch), config(keys()), NOW)).error())
                        .as("%s, %d", codec, count).isEqualTo(Errors.INVALID_RECORD);
            }
        }
    }

    @Test
    void corruptChecksumIsLeftToTheLog() {
        ByteBuffer corrupt = batch(Compression.NONE, record(NOW, null, "x"));
        corrupt.put(65, (byte) ~corrupt.get(65));
        assertThat(RecordChecks.check(corrupt, config(keys()), NOW)).isEqualTo(new Valid(corrupt));
    }

    // ---- correcting the header

    private static final int MAX_TIMESTAMP_AT = 35;

    @Test
    void maxTimestampIsCorrectedFromTheRecords() {
        for (Compression codec : CODECS) {
            for (long declared : new long[] {-1, 0, NOW, NOW + 900, Long.MIN_VALUE, Long.MAX_VALUE}) {
                ByteBuffer batch = batch(codec, record(NOW, "a", "x"), record(NOW + 7, "b", "y"),
                        record(NOW + 3, "c", "z"));
                withChecksum(batch.putLong(MAX_TIMESTAMP_AT, declared));
                assertThat(RecordChecks.check(batch, config(RecordRules.DEFAULT), NOW))
                        .isEqualTo(new Valid(batch));
                MutableRecordBatch kept = only(batch);
                kept.ensureValid();
                assertThat(kept.maxTimestamp()).isEqualTo(NOW + 7);
            }
        }
    }

    @Test
    void timestampsAreCheckedWhateverTheHeaderDeclares() {
        ByteBuffer batch = batch(Compression.lz4().build(), record(NOW, "a", "x"),
                record(NOW + 1_001, "b", "y"));
        withChecksum(batch.putLong(MAX_TIMESTAMP_AT, -1));
        Invalid invalid = bad(RecordChecks.check(batch, config(RecordRules.DEFAULT), NOW));
        assertThat(invalid.error()).isEqualTo(Errors.INVALID_TIMESTAMP);
        assertThat(indexes(invalid)).isEqualTo(List.of(1));
    }

    /** LogAppendTime, the delete horizon (KIP-534), and unassigned bits. */
    @Test
    void attributesReservedForTheBrokerAreCleared() {
        for (int attribute : new int[] {0x08, 0x40, 0x80, 0x4000}) {
            ByteBuffer batch = withAttributes(batch(Compression.NONE, record(NOW, "a", "x"),
                    record(NOW + 7, "b", "y")), attribute);
            assertThat(RecordChecks.check(batch, config(RecordRules.DEFAULT), NOW))
                    .isEqualTo(new Valid(batch));
            assertThat(batch.getShort(ATTRIBUTES_AT)).isZero();
            only(batch).ensureValid();
            assertThat(all(only(batch))).isEqualTo(all(only(batch(Compression.NONE, record(NOW, "a", "x"),
                    record(NOW + 7, "b", "y")))));
        }
    }

    @Test
    void offsetDeltasAreCorrectedToTheOrderOfTheRecords() {
        ByteBuffer batch = batch(Compression.NONE, record(NOW, "a", "x"), record(NOW, "b", "y"));
        int secondOffsetDeltaAt = RecordBatch.HEADER_BYTES + 9 + 3;
        assertThat(batch.get(secondOffsetDeltaAt)).isEqualTo((byte) 2);
        withChecksum(batch.put(secondOffsetDeltaAt, (byte) 10));
        BatchValidation validation = RecordChecks.check(batch, config(RecordRules.DEFAULT), NOW);
        assertThat(validation).isInstanceOf(Valid.class);
        MutableRecordBatch kept = only(((Valid) validation).batch());
        kept.ensureValid();
        assertThat(all(kept)).isEqualTo(List.of("0 " + NOW + " 1 x", "1 " + NOW + " 1 y"));
    }

    /** Each of these would block every consumer of the partition. */
    @Test
    void unreadableRecordsAreRefused() {
        int keyLengthAt = RecordBatch.HEADER_BYTES + 4;
        for (int at : new int[] {RecordBatch.HEADER_BYTES, keyLengthAt, keyLengthAt + 2, keyLengthAt + 4}) {
            ByteBuffer batch = batch(Compression.NONE, record(NOW, "a", "x"));
            for (int wrong : new int[] {-3, 1, 40, 41}) {
                withChecksum(batch.put(at, (byte) (batch.get(at) + wrong)));
                assertThat(bad(RecordChecks.check(batch, config(RecordRules.DEFAULT), NOW)).error())
                        .as("%d at %d", wrong, at).isEqualTo(Errors.INVALID_RECORD);
                batch.put(at, (byte) (batch.get(at) - wrong));
            }
        }
    }

    @Test
    void limitOfTheDecompressedSizeGrowsWithTheBatch() {
        byte[] noise = new byte[RecordRules.MAX_UNPACKED_BYTES / (RecordChecks.MAX_DECOMPRESSION_RATIO - 4)];
        SeededRandomness random = new SeededRandomness(1);
        for (int i = 0; i < noise.length; i++)
            noise[i] = (byte) random.nextLong();
        LogConfig large = LogConfig.DEFAULT.with(new Acceptance(8 << 20, false, Long.MAX_VALUE, 1_000));
        SimpleRecord zeros = new SimpleRecord(NOW, null, new byte[RecordRules.MAX_UNPACKED_BYTES - 100]);
        Compression zstd = Compression.zstd().build();
        ByteBuffer small = batch(zstd, zeros, new SimpleRecord(NOW, null, new byte[200]));
        assertThat(bad(RecordChecks.check(small, large, NOW)).error()).isEqualTo(Errors.MESSAGE_TOO_LARGE);
        ByteBuffer much = batch(zstd, zeros, new SimpleRecord(NOW, null, noise));
        assertThat(RecordChecks.check(much, large, NOW)).isEqualTo(new Valid(much));
        LogConfig unpacked = large.with(new Acceptance(8 << 20, false, Long.MAX_VALUE, 1_000,
                new RecordRules(false, Integer.MAX_VALUE, Compression.NONE, null), false));
        assertThat(bad(RecordChecks.check(much, unpacked, NOW)).error()).isEqualTo(Errors.MESSAGE_TOO_LARGE);
    }

    /** The checksum is valid, so that the damaged content is parsed. */
    @Test
    void randomlyDamagedBatchesNeverThrow() {
        SeededRandomness random = new SeededRandomness(20);
        LogConfig config = config(false, 500, 1_000,
                new RecordRules(true, 10_000, Compression.lz4().build(), null));
        int good = 0;
        for (int i = 0; i < 20_000; i++) {
            Compression codec = CODECS.get(random.nextInt(CODECS.size()));
            ByteBuffer batch = batch(codec, record(NOW, "key", "value".repeat(20)), record(NOW, "k", "v"));
            for (int change = random.nextInt(3); change >= 0; change--)
                batch.put(ATTRIBUTES_AT + random.nextInt(batch.remaining() - ATTRIBUTES_AT),
                        (byte) random.nextLong());
            if (RecordChecks.check(withChecksum(batch), config, NOW) instanceof Valid)
                good++;
        }
        assertThat(good).isBetween(100, 19_900);
        assertThat(CompressionType.values()).hasSize(CODECS.size());
    }

    @Test
    void recompressionHoldsNoRecordInMemory() {
        SimpleRecord large = new SimpleRecord(NOW, null, new byte[16 << 20]);
        ByteBuffer batch = batch(Compression.zstd().build(), large);
        LogConfig gzip = config(new RecordRules(false, Integer.MAX_VALUE, Compression.gzip().build(), null));
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();

        BatchValidation result = RecordChecks.check(batch, gzip, NOW);

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(8 << 20);
        assertThat(result).isInstanceOf(Valid.class);
    }

    @Test
    void snappyBlockBeyondTheHeapIsRefused() {
        int declared = Math.toIntExact(BatchMemory.MAX_BYTES + 1);
        ByteBuffer batch = batch(Compression.NONE, new SimpleRecord(NOW, null, new byte[declared / 20]));
        ByteUtils.writeUnsignedVarint(declared, batch.duplicate().position(RecordBatch.HEADER_BYTES));
        LogConfig large = LogConfig.DEFAULT.with(new Acceptance(declared, false, Long.MAX_VALUE, 1_000));

        assertThat(
                bad(RecordChecks.check(withAttributes(batch, CompressionType.SNAPPY.id), large, NOW)).error())
                .isEqualTo(Errors.MESSAGE_TOO_LARGE);
    }
}
