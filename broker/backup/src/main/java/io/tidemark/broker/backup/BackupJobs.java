package io.tidemark.broker.backup;

import io.tidemark.broker.backup.job.BackupContext;
import io.tidemark.broker.backup.job.BackupJob;
import io.tidemark.broker.backup.job.BrokerSteps;
import io.tidemark.broker.backup.job.JobQueue;
import io.tidemark.broker.backup.job.PointStep;
import io.tidemark.broker.backup.job.RestoreStep;
import io.tidemark.broker.backup.job.StepResult;
import io.tidemark.broker.backup.job.TransferThrottle;
import io.tidemark.broker.backup.point.CutSources;
import io.tidemark.broker.backup.point.DamageMemory;
import io.tidemark.broker.backup.point.DiskOrigin;
import io.tidemark.broker.backup.point.ForkWatch;
import io.tidemark.broker.backup.point.PointParticipant;
import io.tidemark.broker.backup.point.PointSchedule;
import io.tidemark.broker.backup.restore.LocalDisks;
import io.tidemark.broker.backup.restore.PointSelection;
import io.tidemark.broker.backup.restore.PointVerifier;
import io.tidemark.broker.backup.restore.RestoreCoordinator;
import io.tidemark.broker.backup.restore.RestoreParticipant;
import io.tidemark.broker.backup.store.BackupKeys;
import io.tidemark.broker.backup.store.BlockWriter;
import io.tidemark.broker.backup.store.PointName;
import io.tidemark.broker.backup.store.RestorePoint;
import io.tidemark.broker.mirror.port.MirrorController;
import io.tidemark.broker.service.BrokerContext;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metrics.MetricPage;
import io.tidemark.common.port.FaultHandler;
import io.tidemark.common.port.Shard;
import io.tidemark.common.status.BackupRequest;
import io.tidemark.common.status.BackupResponse;
import io.tidemark.common.status.BackupStatus;
import io.tidemark.common.system.BoundedPool;
import io.tidemark.replication.objectstore.ObjectStore;
import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The jobs of a broker that has {@code backup.url}. Each kind has a queue and a thread of its own, so that none waits
 * for another; idle threads end. Owned by the shard that applies the metadata, unless noted.
 */
final class BackupJobs {
    private static final int SCHEDULE_CHECK_MS = 1_000;
    private static final int TRANSFER_THREADS = 8;
    private static final int MAX_QUEUED_TASKS = 256;
    private static final int WINDOW_ONE_IN = 32;
    private static final int MAX_WINDOW_BYTES = 32 << 20;
    private static final int CLOSE_TIMEOUT_MS = 200;
    private static final double MS_PER_SECOND = 1_000;

    private final Shard shard;
    private final BackupContext context;
    private final PointSchedule schedule;
    private final DamageMemory damage;
    private final ForkWatch forks;
    private final PointParticipant points;
    private final RestoreParticipant restores;
    private final RestoreCoordinator restoreCoordinator;
    private final LocalDisks disks;
    private final FaultHandler faults;
    private final Map<BackupRequest.OperationCase, JobQueue> queues = new EnumMap<>(
            BackupRequest.OperationCase.class);
    private final List<BoundedPool> pools = new CopyOnWriteArrayList<>();
    private volatile boolean isClosed;

    BackupJobs(BrokerContext broker, CutSources sources, DiskOrigin origin, MirrorController controller,
            ObjectStore store,
            FaultHandler faults, long heapBytes) {
        this.faults = faults;
        shard = broker.metadataShard();
        context = new BackupContext(broker, controller, store, newPool("transfer", TRANSFER_THREADS),
                Math.clamp(heapBytes / WINDOW_ONE_IN, 2 * BlockWriter.OBJECT_BYTES, MAX_WINDOW_BYTES),
                new TransferThrottle(broker.clock(),
                        () -> broker.images().settings().broker()
                                .currentValue(BackupKeys.BACKUP_UPLOAD_MAX_BYTES_PER_SECOND)),
                new TransferThrottle(broker.clock(), () -> broker.images().settings().broker()
                        .currentValue(BackupKeys.BACKUP_DOWNLOAD_MAX_BYTES_PER_SECOND)));
        schedule = new PointSchedule(context, (job, point) -> verify(job, point).getDefectsCount() == 0);
        damage = new DamageMemory(context);
        forks = new ForkWatch(context);
        points = new PointParticipant(context, sources, origin);
        // Measurements have connections of their own, since they must not wait behind the polls of a step.
        BrokerSteps measurements = new BrokerSteps(context);
        restores = new RestoreParticipant(context, sources.groups(), measurements);
        restoreCoordinator = new RestoreCoordinator(context, new BrokerSteps(context), measurements);
        disks = new LocalDisks(broker, newPool("disks", 1));
    }

    private BoundedPool newPool(String name, int threads) {
        BoundedPool pool = new BoundedPool("backup-" + name, threads, MAX_QUEUED_TASKS, faults);
        pools.add(pool);
        return pool;
    }

    private JobQueue queueOf(BackupRequest.OperationCase kind) {
        return queues.computeIfAbsent(kind,
                _ -> new JobQueue(shard, context.clock(), newPool(kind.name().toLowerCase(Locale.ROOT), 1)));
    }

    /** On any thread. */
    void begin() {
        shard.execute(this::checkSchedule);
    }

    private void checkSchedule() {
        if (isClosed)
            return;
        JobQueue queue = queueOf(BackupRequest.OperationCase.CREATE);
        if (schedule.isDue() && queue.running().isEmpty())
            queue.start(context.broker().randomness().nextLong(),
                    job -> forks.after(schedule.createDue(job)));
        JobQueue surveys = queueOf(BackupRequest.OperationCase.STATUS);
        if (schedule.coordinatorId() == context.brokerId() && forks.isDue() && surveys.running().isEmpty())
            surveys.start(context.broker().randomness().nextLong(),
                    _ -> forks.after(BackupResponse.getDefaultInstance()));
        shard.schedule(SCHEDULE_CHECK_MS, this::checkSchedule);
    }

    void handle(BackupRequest request, Consumer<BackupResponse> respond) {
        if (request.hasStatus())
            respond.accept(BackupResponse.newBuilder().setStatus(status()).build());
        else if (request.getMeasuresDisks() && request.hasRestoreStep())
            disks.measure(request.getRestoreStep(), respond);
        else
            queueOf(request.hasExpire() ? BackupRequest.OperationCase.CREATE : request.getOperationCase())
                    .handle(request, job -> run(request, job), respond);
    }

    /** On the thread of the job. */
    private BackupResponse run(BackupRequest request, BackupJob job) throws IOException {
        PointSelection selection = new PointSelection(context.catalog(), context.image());
        return switch (request.getOperationCase()) {
            case LIST -> selection.list(request.getList().getLimit(), context.newWindow());
            case CREATE -> forks.after(schedule.createRequested(job, request.getCreate().getFull()));
            case EXPIRE -> schedule.expire(job, request.getExpire().getDryRun());
            case VERIFY -> forks.after(verify(job, selection.toVerify(request.getVerify())));
            case RESTORE -> forks.after(restore(request, job));
            case POINT_STEP -> responseOf(points.run(PointStep.parseFrom(request.getPointStep()), job));
            case RESTORE_STEP ->
                responseOf(restores.run(RestoreStep.parseFrom(request.getRestoreStep()), job));
            case STATUS, OPERATION_NOT_SET ->
                throw new IOException("The broker does not support this request: upgrade all nodes.");
        };
    }

    private BackupResponse verify(BackupJob job, RestorePoint point) throws IOException {
        BackupResponse result = new PointVerifier(context.store(), point, context.newDownloads(job), job)
                .run(context.config(BackupKeys.BACKUP_PASSPHRASE));
        damage.verified(job, PointName.of(point), result.getDefectsList());
        return result;
    }

    private BackupResponse restore(BackupRequest request, BackupJob job) throws IOException {
        try {
            BackupResponse result = restoreCoordinator.run(request.getRestore(), job);
            damage.report(job, PointName.parse(result.getPoints(0).getName()).number(), Stream
                    .concat(result.getDefectsList().stream(), result.getWarningsList().stream()).toList());
            return result;
        } catch (IOException e) {
            damage.report(job, 0, List.of(JobQueue.describe(e)));
            throw e;
        }
    }

    private static BackupResponse responseOf(StepResult result) {
        return BackupResponse.newBuilder().setStepResult(result.toByteString()).build();
    }

    private BackupStatus status() {
        ClusterImage image = context.image();
        BackupStatus.Builder status = BackupStatus.newBuilder()
                .setUrl(context.config(BackupKeys.BACKUP_URL).orElseThrow().toString())
                .setIntervalMs(context.config(BackupKeys.BACKUP_INTERVAL_MS))
                .setRetentionMs(context.config(BackupKeys.BACKUP_RETENTION_MS))
                .setStoresSecrets(context.config(BackupKeys.BACKUP_PASSPHRASE).isPresent())
                .setCoordinatorId(schedule.coordinatorId()).setProblem(schedule.problem())
                .setNewestAgeMs(schedule.ageMs()).setLongerRetention(schedule.longerRetention())
                .setRestoringTopicCount(image.mirrors().beingRestored().size())
                .setRestores(restoreCoordinator.unfinished(image));
        status.setDamage(DamageMemory.describeUnreplaced(image.backup()))
                .setEarlierDamage(DamageMemory.describeReplaced(image.backup()));
        forks.addTo(status);
        if (image.backup().hasNewest())
            status.setNewestPoint(PointName.of(image.backup().getNewest()).toString())
                    .setNewestTimeMs(image.backup().getNewest().getTimeMs());
        queueOf(BackupRequest.OperationCase.CREATE).running().ifPresent(status::setRunning);
        return status.build();
    }

    /** On any thread. */
    void addMetrics(MetricPage page) {
        page.gauge("tidemark_backup_age_seconds", "The age of the cluster's newest complete restore point.")
                .add((double) schedule.ageMs() / MS_PER_SECOND);
        page.gauge("tidemark_backup_interval_seconds",
                "The configured time between two restore points; 0 without a schedule.")
                .add(context.config(BackupKeys.BACKUP_INTERVAL_MS).doubleValue() / MS_PER_SECOND);
        page.counter("tidemark_backup_failures_total", "Restore points that this broker has failed to make.")
                .add(schedule.failures());
    }

    /** On the thread that runs the node. It does not wait for a store that hangs. */
    void close() throws InterruptedException {
        isClosed = true;
        shard.dispatch(() -> queues.values().forEach(JobQueue::cancelAll), () -> {});
        for (BoundedPool each : pools)
            each.close(CLOSE_TIMEOUT_MS);
        context.store().close();
    }
}
