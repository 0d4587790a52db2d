package io.tidemark.broker.backup.point;

import io.tidemark.broker.backup.job.BackupContext;
import io.tidemark.common.metadata.image.QuorumRecovery;
import io.tidemark.common.status.BackupResponse;
import io.tidemark.common.status.BackupStatus;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a recent {@link ForkSurvey}, so that a status need not reach the store. Safe on any thread. */
public final class ForkWatch {
    private static final long INTERVAL_MS = 60_000;

    private static final Logger LOG = LoggerFactory.getLogger(ForkWatch.class);

    private final BackupContext context;
    private volatile ForkSurvey last = ForkSurvey.NONE;
    private volatile long notBeforeMs;

    public ForkWatch(BackupContext context) {
        this.context = context;
        notBeforeMs = context.clock().monotonicMs();
    }

    public boolean isDue() {
        return context.image().backup().hasNewest() && context.clock().monotonicMs() >= notBeforeMs;
    }

    /** Surveys the store at the end of a job, and returns the job's result. Blocks. */
    public BackupResponse after(BackupResponse result) {
        notBeforeMs = context.clock().monotonicMs() + INTERVAL_MS;
        try {
            ForkSurvey survey = ForkSurvey.of(context.catalog(), () -> context.image().backup(),
                    QuorumRecovery.id(context.image()));
            if (!survey.secondWriter().isEmpty() && !survey.secondWriter().equals(last.secondWriter()))
                LOG.warn("{}", survey.secondWriter());
            last = survey;
        } catch (IOException e) {
            LOG.debug("Failed to look for other writers of the backup: {}", e.getMessage());
        }
        return result;
    }

    public void addTo(BackupStatus.Builder status) {
        ForkSurvey survey = last;
        if (survey.history().equals(context.image().backup().getNewest().getHistory()))
            status.setNewHistory(survey.newHistory()).setSecondWriter(survey.secondWriter());
    }
}
