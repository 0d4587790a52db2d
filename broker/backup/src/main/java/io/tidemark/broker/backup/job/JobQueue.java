package io.tidemark.broker.backup.job;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import io.tidemark.common.status.BackupRequest;
import io.tidemark.common.status.BackupResponse;
import io.tidemark.common.status.JobProgress;
import io.tidemark.common.system.IoReason;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the jobs of one kind, one after the other, and serves their polls. Owned by a shard. */
public final class JobQueue {
    static final int MAX_WAITING = 8;

    /** How many jobs it remembers, those that have ended included. */
    private static final int MAX_KNOWN = 2 * MAX_WAITING;

    /** How long a poll waits for the end of its job. */
    static final int POLL_MS = 500;

    private static final Logger LOG = LoggerFactory.getLogger(JobQueue.class);

    /** The work of a job, on its thread. */
    @FunctionalInterface
    public interface JobBody {
        BackupResponse run(BackupJob job) throws IOException;
    }

    private final class QueuedJob {
        private final BackupJob job = new BackupJob(clock);
        private volatile @Nullable BackupResponse result;
        private @Nullable Consumer<BackupResponse> poll;
        private Shard.Timer pollTimer = () -> {};

        /** Replaces the waiting poll. */
        void await(Consumer<BackupResponse> next) {
            respond();
            job.polled();
            poll = next;
            if (result != null)
                respond();
            else
                pollTimer = shard.schedule(POLL_MS, this::respond);
        }

        void respond() {
            Consumer<BackupResponse> waiting = poll;
            poll = null;
            pollTimer.cancel();
            if (waiting != null)
                waiting.accept(Objects.requireNonNullElseGet(result,
                        () -> BackupResponse.newBuilder().setProgress(job.progress()).build()));
        }
    }

    private final Shard shard;
    private final Clock clock;
    private final Executor thread;
    private final SequencedMap<Long, QueuedJob> jobs = new LinkedHashMap<>();

    /** @param thread runs one task at a time, in order */
    public JobQueue(Shard shard, Clock clock, Executor thread) {
        this.shard = shard;
        this.clock = clock;
        this.thread = thread;
    }

    /** Starts or polls the job of a request. The response has its result, or else its progress. */
    public void handle(BackupRequest request, JobBody body, Consumer<BackupResponse> respond) {
        if (!request.getPoll() && !jobs.containsKey(request.getJobId()))
            start(request.getJobId(), body);
        QueuedJob known = jobs.get(request.getJobId());
        if (known == null) {
            respond.accept(
                    failure(new TransientFailure(request.getPoll() ? "The broker has restarted: try again."
                            : "The broker is stopping, or has too many such jobs: try again.")));
        } else if (request.getCancel()) {
            known.job.cancel();
            respond.accept(BackupResponse.getDefaultInstance());
        } else {
            known.await(respond);
        }
    }

    /** Starts a job if there is room. Unless it is polled once, it needs no polls. */
    public void start(long id, JobBody body) {
        if (unfinished().count() > MAX_WAITING)
            return;
        QueuedJob queued = new QueuedJob();
        try {
            thread.execute(() -> {
                queued.result = run(body, queued.job);
                shard.dispatch(queued::respond, () -> {});
            });
        } catch (RejectedExecutionException _) {
            return;
        }
        jobs.put(id, queued);
        if (jobs.size() > MAX_KNOWN)
            jobs.pollFirstEntry();
    }

    /** A bug in a job fails that job, and not the broker. */
    private static BackupResponse run(JobBody body, BackupJob job) {
        try {
            job.checkCancelled();
            job.enter("Starting", 0);
            return body.run(job);
        } catch (IOException e) {
            return failure(e);
        } catch (RejectedExecutionException _) {
            return failure(new TransientFailure("The broker is overloaded or stopping: try again."));
        } catch (RuntimeException e) {
            LOG.error("Unexpected error in a backup job", e);
            return failure(new IOException("Unexpected error; the broker's log has the details: " + e));
        }
    }

    public static BackupResponse failure(IOException cause) {
        return BackupResponse.newBuilder().setError(describe(cause))
                .setRetriable(cause instanceof TransientFailure).build();
    }

    /** The stores' messages name the keys of tiered storage, whose suffixes those of backups share. */
    public static String describe(Exception cause) {
        return IoReason.of(cause).replace("remote.log.storage.", "backup.");
    }

    /** Returns the progress of the job that runs. */
    public Optional<JobProgress> running() {
        return unfinished().findFirst().map(each -> each.job.progress());
    }

    public void cancelAll() {
        jobs.values().forEach(each -> each.job.cancel());
    }

    private Stream<QueuedJob> unfinished() {
        return jobs.values().stream().filter(each -> each.result == null);
    }
}
