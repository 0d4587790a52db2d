package io.tidemark.broker.produce;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.produce.BatchValidation.Invalid;
import io.tidemark.broker.produce.BatchValidation.Valid;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class BatchFrameTest {
    private static final short LATEST = 13;
    private static final int LENGTH_AT = 8;
    private static final int MAGIC_AT = 16;

    private static byte[] batch() {
        return bytes(MemoryRecords.withRecords(Compression.NONE,
                new SimpleRecord(1, new byte[] {1}, new byte[9])));
    }

    private static byte[] bytes(MemoryRecords records) {
        byte[] bytes = new byte[records.sizeInBytes()];
        records.buffer().duplicate().get(bytes);
        return bytes;
    }

    private static byte[] concat(byte[] first, byte[] second) {
        byte[] both = Arrays.copyOf(first, first.length + second.length);
        System.arraycopy(second, 0, both, first.length, second.length);
        return both;
    }

    private static BatchValidation find(byte... bytes) {
        return BatchFrame.find(MemoryRecords.readableRecords(ByteBuffer.wrap(bytes)), LATEST);
    }

    private static @Nullable Errors error(BatchValidation validation) {
        return validation instanceof Invalid invalid ? invalid.error() : null;
    }

    @Test
    void oneCompleteBatchIsFound() {
        byte[] batch = batch();
        assertThat(find(batch)).isInstanceOfSatisfying(Valid.class,
                valid -> assertThat(valid.batch().remaining()).isEqualTo(batch.length));
    }

    @Test
    void incompleteTrailingBatchIsDropped() {
        byte[] batch = batch();
        for (int more : new int[] {1, 11, 12, 16, 17, 40, batch.length - 1}) {
            assertThat(find(concat(batch, Arrays.copyOf(batch, more)))).isInstanceOfSatisfying(Valid.class,
                    valid -> assertThat(valid.batch().remaining()).isEqualTo(batch.length));
        }
    }

    @Test
    void twoBatchesAreRefused() {
        assertThat(error(find(concat(batch(), batch())))).isEqualTo(Errors.INVALID_RECORD);
    }

    @Test
    void incompleteBatchIsRefused() {
        byte[] batch = batch();
        for (int size = 0; size < batch.length; size++)
            assertThat(error(find(Arrays.copyOf(batch, size)))).as("%d bytes", size)
                    .isEqualTo(Errors.INVALID_RECORD);
    }

    @Test
    void nullRecordsAreRefused() {
        assertThat(error(BatchFrame.find(null, LATEST))).isEqualTo(Errors.INVALID_RECORD);
    }

    @Test
    void impossibleLengthIsCorrupt() {
        for (int length : new int[] {Integer.MIN_VALUE, -1, 0, 5, 13, 14, 48}) {
            byte[] batch = batch();
            ByteBuffer.wrap(batch).putInt(LENGTH_AT, length);
            assertThat(error(find(batch))).as("length %d", length).isEqualTo(Errors.CORRUPT_MESSAGE);
        }
    }

    @Test
    void maximumLengthDoesNotOverflow() {
        byte[] batch = batch();
        ByteBuffer.wrap(batch).putInt(LENGTH_AT, Integer.MAX_VALUE);
        assertThat(error(find(batch))).isEqualTo(Errors.INVALID_RECORD);
    }

    @Test
    void oldFormatsAreRefusedAndUnknownOnesCorrupt() {
        for (int magic : new int[] {0, 1, 3, -1}) {
            byte[] batch = batch();
            batch[MAGIC_AT] = (byte) magic;
            assertThat(error(find(batch))).as("format %d", magic)
                    .isEqualTo(magic == 0 || magic == 1 ? Errors.INVALID_RECORD : Errors.CORRUPT_MESSAGE);
        }
    }

    @Test
    void zstdIsAcceptedOnlyFromVersionsThatSupportIt() {
        MemoryRecords zstd = MemoryRecords.withRecords(Compression.zstd().build(),
                new SimpleRecord(new byte[100]));
        assertThat(error(BatchFrame.find(zstd, (short) 6))).isEqualTo(Errors.UNSUPPORTED_COMPRESSION_TYPE);
        assertThat(BatchFrame.find(zstd, (short) 7)).isInstanceOf(Valid.class);
    }
}
