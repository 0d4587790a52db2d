package io.tidemark.replication.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.checkpoint.EpochEndOffset;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A replica that is copied from a leader whose log was compacted. */
class CompactedEpochsTest {
    @Test
    void anEpochEndsBeforeTheRecordsThatCompactionHasRemoved(@TempDir Path path) throws Exception {
        try (TestLogDirectory directory = TestLogDirectory.open(path, LogConfig.DEFAULT)) {
            directory.log().appendAsFollower(ByteBuffer.allocateDirect(1000)
                    .put(Batches.placed(0, 3, 5, new byte[1], new byte[1]))
                    .put(Batches.placed(7, 4, 6, new byte[1]))
                    .flip());
            directory.log().write();
            assertThat(directory.log().endOffsetForEpoch(3)).isEqualTo(new EpochEndOffset(3, 2));
        }
        try (TestLogDirectory recovered = TestLogDirectory.open(path, LogConfig.DEFAULT)) {
            assertThat(recovered.log().endOffsetForEpoch(3)).isEqualTo(new EpochEndOffset(3, 2));
        }
    }
}
