package io.tidemark.broker.backup;

import com.google.protobuf.TextFormat;
import io.tidemark.broker.api.AuditDraft;
import io.tidemark.broker.backup.job.JobQueue;
import io.tidemark.broker.backup.point.CutSources;
import io.tidemark.broker.backup.point.DiskOrigin;
import io.tidemark.broker.backup.store.BackupKeys;
import io.tidemark.broker.mirror.port.MirrorController;
import io.tidemark.broker.operation.NodeOperation;
import io.tidemark.broker.operation.OperationAudit;
import io.tidemark.broker.operation.OperationCall;
import io.tidemark.broker.operation.OperationRule;
import io.tidemark.broker.operation.VisibleStatus;
import io.tidemark.broker.service.BrokerContext;
import io.tidemark.broker.service.BrokerService;
import io.tidemark.common.audit.AuditResource;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.metrics.MetricSource;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.FaultHandler;
import io.tidemark.common.port.Shard;
import io.tidemark.common.status.BackupPart;
import io.tidemark.common.status.BackupRequest;
import io.tidemark.common.status.BackupResponse;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.text.Printable;
import io.tidemark.replication.objectstore.LazyStore;
import io.tidemark.replication.s3.ObjectStores;
import io.tidemark.replication.s3.S3Connection;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;

/** The backups and restores of a broker. */
public final class BackupService implements BrokerService {
    private static final int MAX_AUDITED_CHARS = 1_000;

    private final Shard shard;
    private final Optional<BackupJobs> jobs;

    public BackupService(BrokerContext broker, CutSources sources, DiskOrigin origin,
            MirrorController controller, Disk disk,
            FaultHandler faults, long heapBytes) {
        shard = broker.metadataShard();
        NodeConfig config = broker.config();
        S3Connection s3 = new S3Connection(config.get(BackupKeys.BACKUP_S3_ENDPOINT),
                config.get(BackupKeys.BACKUP_S3_REGION),
                config.get(BackupKeys.BACKUP_S3_PATH_STYLE_ACCESS));
        jobs = config.get(BackupKeys.BACKUP_URL)
                .map(url -> new BackupJobs(broker, sources, origin, controller,
                        new LazyStore(
                                () -> ObjectStores.open(url, s3, disk, broker.clock(), broker.randomness())),
                        faults, heapBytes));
    }

    /** A client with Alter could grant itself the right to read any topic, so its results hide none. */
    @Override
    public List<NodeOperation<?>> operations() {
        Predicate<BackupRequest> isQuery = request -> request.hasStatus() || request.hasList();
        Predicate<BackupRequest> isStep = request -> request.hasPointStep() || request.hasRestoreStep();
        return List.of(
                operation(isQuery,
                        OperationRule.<BackupRequest>onCluster(AclOperation.DESCRIBE)
                                .showing(BackupPart.class, BackupService::withoutHiddenTopics),
                        OperationAudit.none()),
                operation(isStep,
                        OperationRule.<BackupRequest>onCluster(AclOperation.CLUSTER_ACTION).showingAll(),
                        OperationAudit.none()),
                operation(isQuery.or(isStep).negate(),
                        OperationRule.<BackupRequest>onCluster(AclOperation.ALTER, AclOperation.DESCRIBE)
                                .showingAll(),
                        OperationAudit.each("Backup", BackupService::auditEvents).failingBy(BackupPart.class,
                                part -> part.getBackup().getError())));
    }

    private NodeOperation<BackupRequest> operation(Predicate<BackupRequest> isWanted,
            OperationRule<BackupRequest> rule, OperationAudit<BackupRequest> audit) {
        return new NodeOperation<>(request -> request.hasBackup() && isWanted.test(request.getBackup()),
                NodeStatusRequest::getBackup, rule, audit, this::handle);
    }

    /** Of a status or a list, only the problem and the unfinished restores may name a topic. */
    private static BackupPart withoutHiddenTopics(VisibleStatus visible, BackupPart result) {
        BackupPart.Builder shown = result.toBuilder();
        if (visible.namesHiddenTopic(result.getBackup().getStatus().getProblem()))
            shown.getBackupBuilder().getStatusBuilder().setProblem(VisibleStatus.WITHHELD);
        if (result.getBackup().getStatus().hasRestores())
            shown.getBackupBuilder().getStatusBuilder()
                    .setRestores(visible.of(result).getBackup().getStatus().getRestores());
        return shown.build();
    }

    private static Stream<AuditDraft> auditEvents(BackupRequest request) {
        if (request.getPoll())
            return Stream.empty();
        String arguments = TextFormat.printer().emittingSingleLine(true)
                .printToString(request.toBuilder().clearJobId());
        return Stream.of(AuditDraft.change(AuditResource.CLUSTER,
                "requests " + Printable.of(arguments.strip(), MAX_AUDITED_CHARS)));
    }

    private void handle(OperationCall<BackupRequest> call) {
        Consumer<BackupResponse> respond = response -> call
                .complete(BackupPart.newBuilder().setBackup(response));
        if (jobs.isEmpty())
            respond.accept(JobQueue.failure(
                    new IOException("Backups are off: set backup.url on all brokers, and restart them.")));
        else
            shard.dispatch(() -> jobs.get().handle(call.arguments(), respond), call::closeConnection);
    }

    @Override
    public void begin() {
        jobs.ifPresent(BackupJobs::begin);
    }

    @Override
    public List<MetricSource> metrics() {
        return jobs.stream().<MetricSource>map(each -> each::addMetrics).toList();
    }

    @Override
    public void close() throws InterruptedException {
        if (jobs.isPresent())
            jobs.get().close();
    }
}
