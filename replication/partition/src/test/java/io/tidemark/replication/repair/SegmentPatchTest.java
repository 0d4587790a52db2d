package io.tidemark.replication.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.log.Batches;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.LogConfig.Acceptance;
import io.tidemark.replication.log.LogConfig.Compaction;
import io.tidemark.replication.log.LogConfig.Flushing;
import io.tidemark.replication.log.LogConfig.Retention;
import io.tidemark.replication.log.LogConfig.Rolling;
import io.tidemark.replication.log.LogRestoration;
import io.tidemark.replication.log.LogRestoration.BatchStart;
import io.tidemark.replication.log.LogRestoration.Expected;
import io.tidemark.replication.log.TestLogDirectory;
import io.tidemark.replication.record.BatchScanner;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.repair.SegmentPatch.Result;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Scans and patches of files on a real disk. */
class SegmentPatchTest {
    private static final int SEGMENT_BYTES = 3 << 20;
    private static final int BATCHES = 60;

    @TempDir
    Path directory;

    private final ByteBuffer window = ByteBuffer.allocateDirect(BatchScanner.WHOLE_WINDOW_BYTES);
    private Expected segment;
    private byte[] intact = {};

    /** Writes a segment with batches of up to 150 KB, and one that exceeds the window. */
    @BeforeEach
    void write() throws Exception {
        LogConfig config = new LogConfig(new Rolling(SEGMENT_BYTES, Long.MAX_VALUE, 0, 10 << 20, 4096),
                Retention.FOR_EVER, LogConfig.Tiering.OFF, Compaction.OFF, Flushing.NEVER,
                new Acceptance(2 << 20, false, Long.MAX_VALUE, Long.MAX_VALUE), 60_000, 60_000);
        try (TestLogDirectory log = TestLogDirectory.open(directory, config)) {
            for (int i = 0; i < BATCHES; i++) {
                byte[] value = new byte[i == 7 ? 1_500_000 : 20_000 + i * 7_919 % 130_000];
                ByteBuffer.wrap(value).putInt(i);
                value[value.length - 1] = 1;
                log.append(Batches.of(TestLogDirectory.NOW_MS, value, new byte[3]));
            }
            log.flush();
            segment = Objects.requireNonNull(new LogRestoration(log.log()).nextClosed(0));
        }
        intact = Files.readAllBytes(segment.file());
    }

    @Test
    void anIntactSegmentHasNoDamage() throws IOException {
        assertThat(intact.length).isGreaterThan(2 << 20);
        assertThat(scan()).isNull();
    }

    @Test
    void flippedBitsAreFoundAndPatched() throws IOException {
        for (int at = 3; at < intact.length; at += 210_011) {
            overwrite(at, new byte[] {(byte) (intact[at] ^ 16)});
            requirePatched();
        }
    }

    @Test
    void zeroedPagesOverSeveralBatchesArePatched() throws IOException {
        overwrite(4096 * 17, new byte[4096 * 100]);
        requirePatched();
        overwrite(4096 * 300, new byte[4096 * 200]);
        requirePatched();
    }

    @Test
    void aTruncatedFileIsPatched() throws IOException {
        for (int size : new int[] {intact.length - 1, 1_000_000, 0}) {
            try (FileChannel file = FileChannel.open(segment.file(), StandardOpenOption.WRITE)) {
                file.truncate(size);
            }
            requirePatched();
        }
        Files.delete(segment.file());
        requirePatched();
    }

    /** A damaged length field leads into the middle of a record that looks like a batch. */
    @Test
    void aBatchWithinARecordIsNotTakenForTheNextOne() throws Exception {
        Path other = directory.resolveSibling("other");
        try (TestLogDirectory log = TestLogDirectory.open(other,
                LogConfig.DEFAULT.with(new Rolling(100_000, Long.MAX_VALUE, 0, 10 << 20, 4096)))) {
            for (int i = 0; i < 6; i++) {
                ByteBuffer hidden = Batches.placed(2L * i + 1, 0, 1, new byte[100]);
                byte[] value = new byte[hidden.remaining() + 30_000];
                hidden.get(value, 500, hidden.remaining());
                log.append(Batches.of(TestLogDirectory.NOW_MS, value, new byte[3]));
            }
            log.flush();
            segment = Objects.requireNonNull(new LogRestoration(log.log()).nextClosed(0));
        }
        intact = Files.readAllBytes(segment.file());
        int second = new RecordBatch().wrap(ByteBuffer.wrap(intact), 0).sizeInBytes();
        overwrite(second + 9, new byte[] {77});
        requirePatched();
    }

    @Test
    void aCopyThatDoesNotJoinTheNeighboursIsRefused() throws IOException {
        overwrite(100, new byte[] {77});
        DamagedRange range = Objects.requireNonNull(scan());
        try (SegmentPatch patch = new SegmentPatch(segment, range, window)) {
            ByteBuffer wrongOffset = ByteBuffer.wrap(intact.clone());
            new RecordBatch().wrap(wrongOffset, 0).setBaseOffset(1);
            assertThat(patch.accept(wrongOffset, RepairResponse.MORE)).isEqualTo(Result.BAD_COPY);
            ByteBuffer wrongEpoch = ByteBuffer.wrap(intact.clone());
            new RecordBatch().wrap(wrongEpoch, 0).setLeaderEpoch(3);
            assertThat(patch.accept(wrongEpoch, RepairResponse.MORE)).isEqualTo(Result.BAD_COPY);
            byte[] spoilt = intact.clone();
            spoilt[200]++;
            assertThat(patch.accept(ByteBuffer.wrap(spoilt), RepairResponse.MORE)).isEqualTo(Result.BAD_COPY);
            assertThat(patch.accept(ByteBuffer.allocate(0), RepairResponse.MORE)).isEqualTo(Result.BAD_COPY);
            assertThat(patch.accept(ByteBuffer.wrap(intact), RepairResponse.MORE)).isEqualTo(Result.RESTORED);
        }
        assertThat(Arrays.mismatch(Files.readAllBytes(segment.file()), intact)).isEqualTo(-1);
    }

    private void overwrite(int position, byte[] bytes) throws IOException {
        try (FileChannel file = FileChannel.open(segment.file(), StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.wrap(bytes), position);
        }
    }

    private @Nullable DamagedRange scan() throws IOException {
        try (SegmentScan scan = new SegmentScan(segment, new BatchStart(0, segment.segment().baseOffset()),
                true,
                window)) {
            DamagedRange found = null;
            while (found == null && !scan.isAtEnd()) found = scan.step(500_000);
            return found;
        }
    }

    /** Patches the damage with responses of at most a megabyte, unless a batch is larger. */
    private void requirePatched() throws IOException {
        DamagedRange range = Objects.requireNonNull(scan());
        try (SegmentPatch patch = new SegmentPatch(segment, range, window)) {
            Result result = Result.INCOMPLETE;
            for (int i = 0; i < 10 && result == Result.INCOMPLETE; i++) {
                int from = positionOf(patch.nextOffset());
                int first = new RecordBatch().wrap(ByteBuffer.wrap(intact), from).sizeInBytes();
                int bytes = Math.min(intact.length - from, Math.max(first, 1 << 20));
                result = patch.accept(ByteBuffer.wrap(intact, from, bytes).slice(), RepairResponse.MORE);
            }
            assertThat(result).isEqualTo(Result.RESTORED);
        }
        assertThat(Arrays.mismatch(Files.readAllBytes(segment.file()), intact)).isEqualTo(-1);
        assertThat(scan()).isNull();
    }

    private int positionOf(long offset) {
        RecordBatch batch = new RecordBatch();
        int at = 0;
        while (batch.wrap(ByteBuffer.wrap(intact), at).baseOffset() < offset) at += batch.sizeInBytes();
        return at;
    }
}
