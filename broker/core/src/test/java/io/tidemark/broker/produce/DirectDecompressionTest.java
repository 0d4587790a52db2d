package io.tidemark.broker.produce;

import static io.tidemark.broker.produce.ClientFraming.concat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import io.tidemark.broker.produce.BatchValidation.Invalid;
import io.tidemark.common.system.ShardGroup;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.LogConfig.Acceptance;
import io.tidemark.replication.log.LogConfig.RecordRules;
import io.tidemark.replication.record.CompressionHeaderCheck;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.sim.FailingFaultHandler;
import io.tidemark.sim.SeededRandomness;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32C;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A batch on the heap never takes the fast path, so its result is the reference for one in direct memory. */
class DirectDecompressionTest {
    private static final long NOW = 1_700_000_000_000L;
    private static final int CRC_AT = 17;
    private static final int ATTRIBUTES_AT = 21;
    private static final int ZSTD_WINDOW_AT = 5;
    private static final int MUTATIONS = Integer.getInteger("tidemark.mutations", 1_500);
    private static final LogConfig CONFIG = config(Integer.MAX_VALUE);

    /** Bytes that follow a batch in its request, and the results of earlier batches, must not matter. */
    private static final ByteBuffer REQUEST = ByteBuffer.allocateDirect(4 << 20);

    private final SeededRandomness random = new SeededRandomness(63);
    private final BufferSupplier buffers = BufferSupplier.create();

    /** An uncompressed batch. */
    private static final class Plain {
        final byte[] header = new byte[RecordBatch.HEADER_BYTES];
        final byte[] records;

        Plain(ByteBuffer batch) {
            records = new byte[batch.get(header).remaining()];
            batch.get(records);
        }

        ByteBuffer with(CompressionType codec, byte[] compressed) {
            ByteBuffer batch = ByteBuffer.wrap(concat(header, compressed)).putShort(ATTRIBUTES_AT, codec.id);
            CRC32C crc = new CRC32C();
            crc.update(batch.duplicate().position(ATTRIBUTES_AT));
            return batch.putInt(RecordBatch.LENGTH_AT, batch.limit() - RecordBatch.LENGTH_PREFIX_BYTES)
                    .putInt(CRC_AT, (int) crc.getValue());
        }
    }

    private static LogConfig config(int maxRecordBytes) {
        return LogConfig.DEFAULT.with(new Acceptance(4 << 20, false, Long.MAX_VALUE, 1_000,
                new RecordRules(false, maxRecordBytes, null, null), false));
    }

    /** @param alphabet the number of different bytes in the values; with 256 they cannot be compressed */
    private Plain plain(int count, int valueBytes, int alphabet) {
        SimpleRecord[] records = new SimpleRecord[count];
        for (int i = 0; i < count; i++) {
            byte[] value = new byte[valueBytes];
            for (int at = 0; at < value.length; at++)
                value[at] = (byte) random.nextInt(alphabet);
            records[i] = new SimpleRecord(NOW - i, null, value);
        }
        return new Plain(MemoryRecords.withRecords(Compression.NONE, records).buffer());
    }

    private static ByteBuffer direct(ByteBuffer heap) {
        return REQUEST.put(3, heap, 0, heap.limit()).slice(3, heap.limit());
    }

    private static byte @Nullable [] fast(CompressionType codec, byte[] compressed) {
        ByteBuffer in = direct(ByteBuffer.wrap(compressed));
        ByteBuffer out = CompressionHeaderCheck.isPlausible(codec, in)
                ? DirectDecompression.decompress(codec, in)
                : null;
        if (out == null)
            return null;
        byte[] bytes = new byte[out.remaining()];
        out.get(bytes);
        return bytes;
    }

    private byte[] consumed(CompressionType codec, byte[] compressed) throws IOException {
        try (InputStream in = Compression.of(codec).build().wrapForInput(ByteBuffer.wrap(compressed),
                RecordBatch.MAGIC, buffers)) {
            return in.readAllBytes();
        }
    }

    private static Errors errorOnBothPaths(ByteBuffer batch, LogConfig config) {
        ByteBuffer direct = direct(batch);
        BatchValidation expected = RecordChecks.check(batch, config, NOW);
        assertThat(RecordChecks.check(direct, config, NOW)).isEqualTo(expected);
        return expected instanceof Invalid invalid ? invalid.error() : Errors.NONE;
    }

    @ParameterizedTest
    @EnumSource
    void everyFramingIsAcceptedAndTheUsualOnesTakeTheFastPath(ClientFraming framing) throws IOException {
        for (Plain plain : new Plain[] {plain(1, 0, 1), plain(1, 300, 4), plain(150, 100, 4),
            plain(3, 50_000, 256),
            plain(2, 200_000, 1), plain(1_000, 990, 4)}) {
            byte[] compressed = framing.compress(plain.records);

            assertThat(errorOnBothPaths(plain.with(framing.codec, compressed), CONFIG))
                    .isEqualTo(Errors.NONE);
            assertThat(fast(framing.codec, compressed)).isEqualTo(framing.hasFastPath ? plain.records : null);
        }
    }

    @ParameterizedTest
    @EnumSource
    void batchesAroundTheSizeOfTheBufferAreAccepted(ClientFraming framing) throws IOException {
        int overhead = plain(1, DirectDecompression.MAX_BYTES, 1).records.length
                - DirectDecompression.MAX_BYTES;
        for (int excess = -1; excess <= 1; excess++) {
            Plain plain = plain(1, DirectDecompression.MAX_BYTES - overhead + excess, 1);
            assertThat(errorOnBothPaths(plain.with(framing.codec, framing.compress(plain.records)), CONFIG))
                    .isEqualTo(Errors.NONE);
        }
    }

    @ParameterizedTest
    @EnumSource
    void maximumRecordSizeApplies(ClientFraming framing) throws IOException {
        Plain plain = plain(3, 1_000, 4);
        ByteBuffer batch = plain.with(framing.codec, framing.compress(plain.records));

        assertThat(errorOnBothPaths(batch, config(1_007))).isEqualTo(Errors.NONE);
        assertThat(errorOnBothPaths(batch, config(1_006))).isEqualTo(Errors.MESSAGE_TOO_LARGE);
    }

    @ParameterizedTest
    @EnumSource
    void damagedBatchHasTheSameResultAsInAStream(ClientFraming framing) throws IOException {
        Plain[] plains = {plain(1, 20, 256), plain(2, 150, 2), plain(30, 100, 4), plain(3, 50_000, 2)};
        byte[][] intact = new byte[plains.length][];
        for (int i = 0; i < plains.length; i++)
            intact[i] = framing.compress(plains[i].records);
        int refused = 0;
        for (int round = 0; round < MUTATIONS; round++) {
            int which = random.oneIn(20) ? plains.length - 1 : random.nextInt(plains.length - 1);
            byte[] damaged = damaged(random.oneIn(3) ? damaged(intact[which]) : intact[which]);
            byte[] fast = fast(framing.codec, damaged);
            if (fast != null)
                assertThat(fast).as("round %d", round).isEqualTo(consumed(framing.codec, damaged));
            if (errorOnBothPaths(plains[which].with(framing.codec, damaged), CONFIG) != Errors.NONE)
                refused++;
        }
        assertThat(refused).isBetween(MUTATIONS / 4, MUTATIONS - 1);
    }

    /** Prefers the first and the last bytes, where the framing is. */
    private byte[] damaged(byte[] intact) {
        if (intact.length == 0)
            return intact;
        int near = random.nextInt(Math.min(intact.length, 24));
        int at = random.oneIn(2) ? near
                : random.oneIn(2) ? intact.length - 1 - near : random.nextInt(intact.length);
        byte[] bytes = intact.clone();
        switch (random.nextInt(8)) {
            case 0 -> bytes = Arrays.copyOf(intact, at);
            case 1 -> bytes = Arrays.copyOf(intact, intact.length + 1 + near);
            case 2 -> bytes = concat(Arrays.copyOf(intact, at),
                    Arrays.copyOfRange(intact, random.nextInt(intact.length), intact.length));
            case 3 -> bytes[at] = 0;
            case 4 -> bytes[at] = (byte) random.nextLong();
            default -> bytes[at] ^= (byte) (1 << random.nextInt(8));
        }
        return bytes;
    }

    /** One block that repeats a byte 200,000 times, in a frame that declares this size. */
    @Test
    void oversizedZstdBlockIsDeclined() {
        byte[] frame = HexFormat.of().parseHex("28b52ffd" + "a0" + "400d0300" + "036a18" + "00");

        assertThatThrownBy(() -> consumed(CompressionType.ZSTD, frame)).isInstanceOf(IOException.class);
        assertThat(fast(CompressionType.ZSTD, frame)).isNull();
    }

    /** The frame declares 3 bytes, and has a block of 2 and an empty one. */
    @Test
    void zstdFrameWithLessThanItsContentSizeIsDeclined() {
        byte[] frame = HexFormat.of().parseHex("28b52ffd" + "20" + "03" + "100000" + "6162" + "010000");

        assertThatThrownBy(() -> consumed(CompressionType.ZSTD, frame)).isInstanceOf(IOException.class);
        assertThat(fast(CompressionType.ZSTD, frame)).isNull();
    }

    @Test
    void zstdMatchBeyondTheWindowIsDeclinedAfterAFrameWithALargerWindow() throws IOException {
        byte[] noise = plain(1, 600_000, 256).records;
        byte[] frame = ClientFraming.ZSTD_CHECKSUM.compress(concat(noise, noise));
        assertThat(fast(CompressionType.ZSTD, frame)).isEqualTo(concat(noise, noise));

        frame[ZSTD_WINDOW_AT] = (17 - 10) << 3;

        assertThatThrownBy(() -> consumed(CompressionType.ZSTD, frame)).isInstanceOf(IOException.class);
        assertThat(fast(CompressionType.ZSTD, frame)).isNull();
    }

    @Test
    void emptyLz4BlockBeforeTheRecordsIsRefused() throws IOException {
        Plain plain = plain(2, 100, 4);
        byte[] frame = ClientFraming.LZ4.compress(plain.records);
        for (String block : new String[] {"0100000000", "00000080"}) {
            byte[] hidden = concat(Arrays.copyOf(frame, 7), HexFormat.of().parseHex(block),
                    Arrays.copyOfRange(frame, 7, frame.length));
            assertThat(errorOnBothPaths(plain.with(CompressionType.LZ4, hidden), CONFIG))
                    .isEqualTo(Errors.INVALID_RECORD);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"GZIP", "SNAPPY", "SNAPPY_RAW", "LZ4", "ZSTD"})
    void validationAllocatesOnlyItsOwnState(ClientFraming framing) throws IOException {
        Plain plain = plain(1_000, 100, 4);
        ByteBuffer batch = direct(plain.with(framing.codec, framing.compress(plain.records)));
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long least = Long.MAX_VALUE;
        for (int i = 0; i < 5; i++) {
            long before = threads.getCurrentThreadAllocatedBytes();
            RecordChecks.check(batch, CONFIG, NOW);
            least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
        }
        assertThat(least).isLessThan(600);
    }

    @Test
    void memoryIsFreedWhenTheShardStops() throws Exception {
        byte[] frame = ClientFraming.ZSTD.compress(plain(1, 100, 4).records);
        long before = DirectDecompression.usedBytes();
        CompletableFuture<Long> used = new CompletableFuture<>();
        ShardGroup shards = ShardGroup.start(1, new FailingFaultHandler());
        try {
            shards.shard(0).execute(() -> {
                fast(CompressionType.ZSTD, frame);
                used.complete(DirectDecompression.usedBytes());
            });
            assertThat(used.get(30, TimeUnit.SECONDS)).isEqualTo(before + DirectDecompression.MAX_BYTES);
        } finally {
            assertThat(shards.close(30_000)).isTrue();
        }
        assertThat(DirectDecompression.usedBytes()).isEqualTo(before);
    }
}
