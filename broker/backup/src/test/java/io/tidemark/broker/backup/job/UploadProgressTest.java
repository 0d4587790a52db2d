package io.tidemark.broker.backup.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.backup.job.BackupContext.UploadProgress;
import io.tidemark.sim.SimulatedClock;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class UploadProgressTest {
    private static final int BYTES_PER_MS = 1_000;
    private static final int OBJECT_BYTES = 4_000_000;

    @Test
    void progressIsNeverAheadOfTheThrottle() throws IOException {
        SimulatedClock clock = new SimulatedClock();
        BackupJob job = new BackupJob(clock);
        UploadProgress uploads = new UploadProgress(new TransferThrottle(clock, () -> 1_000L * BYTES_PER_MS),
                clock::advanceMs, job);
        long beganMs = clock.monotonicMs();

        for (int i = 0; i < 5; i++) {
            uploads.accept(OBJECT_BYTES);
            long allowed = (clock.monotonicMs() - beganMs) * BYTES_PER_MS;
            assertThat(job.progress().getDoneBytes()).isBetween(allowed - OBJECT_BYTES / 2,
                    allowed + OBJECT_BYTES / 2);
        }
    }
}
