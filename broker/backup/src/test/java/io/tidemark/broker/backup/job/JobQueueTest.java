package io.tidemark.broker.backup.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.port.Shard;
import io.tidemark.common.status.BackupRequest;
import io.tidemark.common.status.BackupResponse;
import io.tidemark.sim.SimulatedScheduler;
import java.nio.file.AccessDeniedException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class JobQueueTest {
    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final Shard shard = scheduler.shard("metadata");
    private final List<Runnable> tasks = new ArrayList<>();
    private final JobQueue queue = new JobQueue(shard, scheduler.clock(), tasks::add);

    private BackupResponse send(long id, boolean isPoll) {
        List<BackupResponse> responses = new ArrayList<>();
        shard.execute(() -> queue.handle(BackupRequest.newBuilder().setJobId(id).setPoll(isPoll).build(),
                _ -> BackupResponse.newBuilder().addWarnings("done").build(), responses::add));
        scheduler.runForMs(JobQueue.POLL_MS + 1, 100);
        assertThat(responses).hasSize(1);
        return responses.getFirst();
    }

    @Test
    void aRepeatedRequestStartsOneJobAndAPollStartsNone() {
        assertThat(List.of(send(1, false), send(1, false))).allMatch(BackupResponse::hasProgress);
        assertThat(send(2, true).getError()).contains("restarted");
        assertThat(tasks).hasSize(1);

        tasks.getFirst().run();
        assertThat(send(1, true).getWarningsList()).containsExactly("done");
    }

    @Test
    void aJobThatNobodyPollsStops() {
        send(1, false);
        scheduler.runForMs(BackupJob.ABANDONED_MS, 100);
        tasks.getFirst().run();

        assertThat(send(1, true).getError()).contains("cancelled");
    }

    @Test
    void aRefusedFileIsDescribedWithTheNodesUser() {
        assertThat(JobQueue.failure(new AccessDeniedException("/backup/data")).getError())
                .isEqualTo("/backup/data: permission denied for the user " + System.getProperty("user.name"));
    }

    @Test
    void fewJobsMayWait() {
        for (int id = 0; id <= JobQueue.MAX_WAITING; id++)
            assertThat(send(id, false).hasProgress()).isTrue();

        assertThat(send(-1, false).getError()).contains("too many");
    }
}
