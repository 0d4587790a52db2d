package io.tidemark.broker.backup.job;

import io.tidemark.common.status.BackupResponse;
import io.tidemark.common.status.JobProgress;
import java.util.HashMap;
import java.util.Map;

/** Adds up the progress of a step on all brokers as that of a job. Used by the thread of that job. */
final class StepProgress {
    private final BackupJob job;
    private final boolean isSizeKnown;
    private final Map<Integer, JobProgress> byBroker = new HashMap<>();

    StepProgress(BackupJob job) {
        this.job = job;
        isSizeKnown = job.progress().getTotalBytes() > 0;
    }

    /** A response without progress is the broker's last; it has then done all that it expected. */
    void update(int broker, BackupResponse response) {
        if (response.hasProgress())
            byBroker.put(broker, response.getProgress());
        else
            byBroker.computeIfPresent(broker,
                    (_, last) -> last.toBuilder().setDoneBytes(sizeOf(last)).build());
        job.advanceTo(byBroker.values().stream().mapToLong(JobProgress::getDoneBytes).sum());
        if (!isSizeKnown && byBroker.values().stream().anyMatch(each -> each.getTotalBytes() > 0))
            job.expect(byBroker.values().stream().mapToLong(StepProgress::sizeOf).sum());
    }

    /** The total may be an estimate. */
    private static long sizeOf(JobProgress progress) {
        return Math.max(progress.getDoneBytes(), progress.getTotalBytes());
    }
}
