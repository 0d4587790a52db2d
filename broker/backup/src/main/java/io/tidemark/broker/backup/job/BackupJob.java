package io.tidemark.broker.backup.job;

import io.tidemark.broker.replica.LocalLeader;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.port.Clock;
import io.tidemark.common.status.JobProgress;
import io.tidemark.replication.partition.Partition;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;

/** The progress and the waits of one job. Its own thread updates it; any thread may poll or cancel it. */
public final class BackupJob {
    /** A job that nobody has polled for this long stops. */
    static final int ABANDONED_MS = 15_000;

    /** A last resort: brokers, controllers and coordinators have shorter timeouts of their own. */
    private static final int MAX_WAIT_MS = 45_000;

    /** How long a task on a leader is repeated, and the longest pause in between. */
    private static final int LEADER_PATIENCE_MS = 30_000;
    private static final int MAX_LEADER_PAUSE_MS = 50;

    /** Work on the shard of a partition that this broker leads. */
    @FunctionalInterface
    public interface RepeatedTask<T> {
        /** Returns nothing if it must be repeated a little later. */
        Optional<T> run(Partition partition) throws IOException;
    }

    private final Clock clock;
    private final CountDownLatch cancelled = new CountDownLatch(1);
    private volatile long abandonedAtMs = Long.MAX_VALUE;
    private final AtomicReference<JobProgress> progress = new AtomicReference<>(
            JobProgress.newBuilder().setPhase("Waiting for an earlier job").build());

    public BackupJob(Clock clock) {
        this.clock = clock;
    }

    void polled() {
        abandonedAtMs = clock.monotonicMs() + ABANDONED_MS;
    }

    void cancel() {
        cancelled.countDown();
    }

    /** Throws if the job is to stop. */
    public void checkCancelled() throws TransientFailure {
        if (clock.monotonicMs() > abandonedAtMs)
            cancel();
        if (cancelled.getCount() == 0)
            throw new TransientFailure("The job was cancelled, or the broker is stopping.");
    }

    public JobProgress progress() {
        return Objects.requireNonNull(progress.get());
    }

    /** Begins a phase; its size is 0 if that is unknown. */
    public void enter(String phase, long totalBytes) {
        progress.set(JobProgress.newBuilder().setPhase(phase).setTotalBytes(totalBytes).build());
    }

    /** Sets the size of the phase, once it is known. */
    public void expect(long totalBytes) {
        progress.set(progress().toBuilder().setTotalBytes(totalBytes).build());
    }

    public void advance(long bytes) {
        advanceTo(progress().getDoneBytes() + bytes);
    }

    void advanceTo(long bytes) {
        progress.set(progress().toBuilder().setDoneBytes(bytes).build());
    }

    public void pause(long ms) throws TransientFailure {
        try {
            cancelled.await(ms, TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            cancel();
        }
        checkCancelled();
    }

    /** Starts an operation with a callback, and waits for its result. */
    public <T> T call(Consumer<Consumer<T>> operation) throws IOException {
        checkCancelled();
        CompletableFuture<T> result = new CompletableFuture<>();
        operation.accept(result::complete);
        return await(result);
    }

    /**
     * Runs a task on a leader until it has a result.
     *
     * @param awaited what it waits for until then
     */
    public <T> T onLeader(LocalLeader leader, String awaited, RepeatedTask<T> task) throws IOException {
        return onLeader(leader, awaited, task, _ -> {});
    }

    /** As the other method, for a result that must be released if it comes too late. */
    public <T> T onLeader(LocalLeader leader, String awaited, RepeatedTask<T> task, Consumer<T> release)
            throws IOException {
        long deadlineMs = clock.monotonicMs() + LEADER_PATIENCE_MS;
        for (int attempts = 0; clock.monotonicMs() < deadlineMs; attempts++) {
            pause(Math.min(attempts, MAX_LEADER_PAUSE_MS));
            requireCurrent(leader);
            Optional<T> result = await(leader.<Optional<T>>submit(
                    partition -> isLogUsable(partition) ? task.run(partition) : Optional.empty(),
                    _ -> Optional.empty(), late -> late.ifPresent(release)));
            if (result.isPresent())
                return result.get();
        }
        throw new TransientFailure(
                "Timed out waiting for " + awaited + " of " + leader.id().topicPartition() + ".");
    }

    private static void requireCurrent(LocalLeader leader) throws TransientFailure {
        ClusterImage image = leader.replicas().image();
        TopicIdPartition id = leader.id();
        if (DeletedTopicFailure.wasDeleted(image, id, leader.leaderEpoch()))
            throw new DeletedTopicFailure(id.topic());
        PartitionImage known = image.topics().partition(id.topicId(), id.partition());
        if (known == null || known.leaderEpoch() != leader.leaderEpoch())
            throw new TransientFailure("The partition " + id.topicPartition() + " has a new leader.");
    }

    /** Returns whether a replica's log may be used now. On its shard. */
    public static boolean isLogUsable(Partition partition) {
        return !partition.isLogHeld() && !partition.log().isHeld() && !partition.log().isOffline();
    }

    /** Waits for a result. After a timeout it has failed, so that its late supplier can release it. */
    public static <T> T await(CompletableFuture<T> result) throws IOException {
        result.orTimeout(MAX_WAIT_MS, TimeUnit.MILLISECONDS).handle((_, _) -> true).join();
        if (!result.isCompletedExceptionally())
            return result.resultNow();
        throw result.exceptionNow() instanceof IOException failure ? failure
                : new TransientFailure("The broker has not responded within " + MAX_WAIT_MS + " ms.");
    }
}
