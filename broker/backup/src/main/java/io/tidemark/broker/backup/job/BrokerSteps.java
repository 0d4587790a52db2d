package io.tidemark.broker.backup.job;

import io.tidemark.broker.peer.Peers;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.status.BackupPart;
import io.tidemark.common.status.BackupRequest;
import io.tidemark.common.status.BackupResponse;
import io.tidemark.common.status.JobProgress;
import io.tidemark.common.status.NodeStatusApi;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.StatusParts;
import io.tidemark.common.wire.NodeStatusBody;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/** Runs a step as a job on all unfenced brokers, this one included. Safe on any thread. */
public final class BrokerSteps {
    private static final int TIMEOUT_MS = 10_000;

    /** A restore waits for each measurement, so a broker whose disk hangs must not hold it up for long. */
    private static final int DISKS_TIMEOUT_MS = 3_000;

    private final BackupContext context;
    private final Peers peers;

    public BrokerSteps(BackupContext context) {
        this.context = context;
        peers = context.broker().peers().get();
    }

    public static List<Integer> unfencedBrokers(ClusterImage image) {
        return image.brokers().all().stream().filter(each -> !each.isFenced()).map(BrokerImage::id).toList();
    }

    /** A check that is repeated while a step runs. */
    @FunctionalInterface
    public interface StepCondition {
        /** Throws if the step must stop. */
        void require() throws IOException;
    }

    /** Returns the merged results of all brokers. If one fails, the others are cancelled. */
    public StepResult run(BackupJob job, BackupRequest.Builder step) throws IOException {
        return run(job, step, () -> {});
    }

    /** Has all brokers do something between the attempts at points. */
    public StepResult run(BackupJob job, PointStep.Errand errand) throws IOException {
        PointStep step = PointStep.newBuilder().setPhase(PointStep.Phase.ABANDON).setErrand(errand).build();
        return run(job, BackupRequest.newBuilder().setPointStep(step.toByteString()));
    }

    /** Runs a step while a condition holds, which is checked before each poll. */
    public StepResult run(BackupJob job, BackupRequest.Builder step, StepCondition condition)
            throws IOException {
        step.setJobId(context.broker().randomness().nextLong());
        Set<Integer> running = new TreeSet<>(unfencedBrokers(context.image()));
        StepProgress progress = new StepProgress(job);
        StepResult.Builder merged = StepResult.newBuilder();
        try {
            for (; !running.isEmpty(); step.setPoll(true)) {
                job.checkCancelled();
                condition.require();
                for (var each : send(running, step.build(), TIMEOUT_MS).entrySet()) {
                    BackupResponse response = checked(each.getKey(), BackupJob.await(each.getValue()));
                    merged.mergeFrom(response.getStepResult());
                    progress.update(each.getKey(), response);
                    if (!response.hasProgress())
                        running.remove(each.getKey());
                }
            }
        } finally {
            send(running, step.setPoll(true).setCancel(true).build(), TIMEOUT_MS);
        }
        return merged.build();
    }

    /** Returns the disks by broker id. Fenced brokers, and those that do not respond, are absent. */
    public SortedMap<Integer, DiskReport> measureDisks(boolean withReplicas) throws IOException {
        BackupRequest request = BackupRequest.newBuilder().setPoll(true).setMeasuresDisks(true)
                .setRestoreStep(DiskQuery.newBuilder().setWithReplicas(withReplicas).build().toByteString())
                .build();
        SortedMap<Integer, DiskReport> reports = new TreeMap<>();
        for (var each : send(unfencedBrokers(context.image()), request, DISKS_TIMEOUT_MS).entrySet()) {
            BackupResponse response = BackupJob.await(each.getValue());
            if (response.getError().isEmpty())
                reports.put(each.getKey(), DiskReport.parseFrom(response.getStepResult()));
        }
        return reports;
    }

    /** Starts a step without waiting for it. */
    public void start(BackupRequest.Builder step) {
        send(unfencedBrokers(context.image()),
                step.setJobId(context.broker().randomness().nextLong()).build(), TIMEOUT_MS);
    }

    private Map<Integer, CompletableFuture<BackupResponse>> send(Collection<Integer> brokers,
            BackupRequest request, int timeoutMs) {
        NodeStatusBody query = new NodeStatusBody(
                List.of(NodeStatusRequest.newBuilder().setBackup(request).build()));
        Map<Integer, CompletableFuture<BackupResponse>> responses = new TreeMap<>();
        for (int broker : brokers) {
            CompletableFuture<BackupResponse> response = new CompletableFuture<>();
            responses.put(broker, response);
            peers.send(broker, NodeStatusApi.VERSION, query, timeoutMs,
                    message -> response.complete(unwrap(message)));
        }
        return responses;
    }

    private static BackupResponse unwrap(@Nullable ApiMessage message) {
        if (!(message instanceof NodeStatusBody body))
            return JobQueue.failure(new TransientFailure("It has not responded."));
        StatusParts parts = new StatusParts(body.parts());
        BackupPart part = parts.get(BackupPart.class);
        return part.hasBackup() ? part.getBackup() : JobQueue
                .failure(new IOException("It has refused the request. " + parts.node().getMissingRight()));
    }

    private static BackupResponse checked(int broker, BackupResponse response) throws IOException {
        if (response.getError().isEmpty())
            return response;
        String message = "Broker " + broker + ": " + response.getError();
        throw response.getRetriable() ? new TransientFailure(message) : new IOException(message);
    }

    /** Adds up the progress of a step on all brokers as that of a job. Used by the thread of that job. */
    static final class StepProgress {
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
}
