package io.tidemark.replication.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.log.Batches;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.log.TestLogDirectory;
import io.tidemark.replication.record.AppendOrigin;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogLoanTest {
    private static final long NOW_MS = TestLogDirectory.NOW_MS;

    /** DescribeLogDirs and the metrics read both values on the shard at any time. */
    @Test
    void sizeAndStableOffsetAreNotReadFromWhatTheTruncationChanges(@TempDir Path root) throws Exception {
        try (TestLogDirectory directory = TestLogDirectory.open(root, LogConfig.DEFAULT)) {
            PartitionLog log = directory.log();
            directory.append(Batches.transactional(1, (short) 0, 0, NOW_MS, new byte[1]));
            long keptBytes = log.sizeInBytes();
            directory.append(Batches.marker(1, (short) 0, NOW_MS, true), AppendOrigin.MARKER);
            log.advanceHighWatermark(2);
            long allBytes = log.sizeInBytes();

            LogLoan loan = new LogLoan(directory.store().directories().getFirst(), log);
            loan.truncateTo(1);
            assertThat(log.sizeInBytes()).isEqualTo(allBytes);
            assertThat(log.lastStableOffset()).isEqualTo(log.highWatermark()).isOne();

            loan.takeBack();
            assertThat(log.sizeInBytes()).isEqualTo(keptBytes).isLessThan(allBytes);
            assertThat(log.lastStableOffset()).isZero();
        }
    }
}
