package io.tidemark.broker.backup.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.status.BackupResponse;
import io.tidemark.common.status.JobProgress;
import io.tidemark.sim.SimulatedClock;
import java.util.List;
import org.junit.jupiter.api.Test;

class StepProgressTest {
    private static BackupResponse at(long done, long total) {
        return BackupResponse.newBuilder()
                .setProgress(JobProgress.newBuilder().setDoneBytes(done).setTotalBytes(total)).build();
    }

    @Test
    void theEstimatesOfTheBrokersGiveAPhaseItsSize() {
        BackupJob job = new BackupJob(new SimulatedClock());
        BrokerSteps.StepProgress progress = new BrokerSteps.StepProgress(job);
        progress.update(1, at(10, 100));
        progress.update(2, at(70, 50));
        progress.update(3, at(1, 30));
        progress.update(3, BackupResponse.getDefaultInstance());

        assertThat(List.of(job.progress().getDoneBytes(), job.progress().getTotalBytes()))
                .containsExactly(110L, 200L);
    }
}
