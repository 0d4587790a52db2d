package io.tidemark.replication.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.log.LogConfig.Retention;
import io.tidemark.replication.log.LogConfig.Rolling;
import io.tidemark.sim.LoggedLines;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Each deletion is one line in the log, which says why. */
class RetentionLogTest {
    private static final int BATCH_BYTES = 78;
    private static final int SEGMENT_BYTES = 2 * BATCH_BYTES;
    private static final LogConfig CONFIG = LogConfig.DEFAULT.with(Retention.FOR_EVER)
            .with(new Rolling(SEGMENT_BYTES, Long.MAX_VALUE, 0, 10 << 20, 4096));

    @TempDir
    Path path;

    @RegisterExtension
    final LoggedLines lines = new LoggedLines(LogRetention.class);

    /** Creates a log with three segments of two batches each, which were written a second apart. */
    private PartitionLog log(TestLogDirectory directory) {
        for (int i = 0; i < 6; i++)
            directory.append(Batches.of(TestLogDirectory.NOW_MS - 10_000 + i * 1_000L, new byte[10]));
        PartitionLog log = directory.log();
        assertThat(log.sizeInBytes()).isEqualTo(6 * BATCH_BYTES);
        log.flush();
        log.advanceHighWatermark(6);
        return log;
    }

    @Test
    void aDeletionNamesTheSettingTheOffsetsAndTheBytes() throws Exception {
        try (TestLogDirectory directory = TestLogDirectory.open(path, CONFIG)) {
            PartitionLog log = log(directory);
            log.applyRetention().mark();
            assertThat(lines.messages()).as("nothing is deleted").isEmpty();

            log.reconfigure(CONFIG.with(new Retention(8_000, -1)));
            log.applyRetention().mark();
            log.reconfigure(CONFIG.with(new Retention(-1, 2 * BATCH_BYTES)));
            log.applyRetention().mark();
            assertThat(lines.messages()).containsExactly(
                    "t-0: deleted offsets 0 to 1 (156 bytes): retention.ms is 8000, and their newest record"
                            + " is of 2023-11-14T22:13:11Z",
                    "t-0: deleted offsets 2 to 3 (156 bytes): retention.bytes is 156, and the log had 312");
        }
    }

    @Test
    void aDeletionBelowTheLogStartOffsetNamesIt() throws Exception {
        try (TestLogDirectory directory = TestLogDirectory.open(path, CONFIG)) {
            log(directory).advanceLogStartOffset(5).mark();
            assertThat(lines.messages())
                    .containsExactly(
                            "t-0: deleted offsets 0 to 3 (312 bytes): the log start offset is 5");
        }
    }
}
