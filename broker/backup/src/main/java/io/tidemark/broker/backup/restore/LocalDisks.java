package io.tidemark.broker.backup.restore;

import com.google.protobuf.ByteString;
import io.tidemark.broker.backup.job.DiskQuery;
import io.tidemark.broker.backup.job.DiskReport;
import io.tidemark.broker.backup.job.JobQueue;
import io.tidemark.broker.backup.job.TransientFailure;
import io.tidemark.broker.replica.ShardReplicas;
import io.tidemark.broker.service.BrokerContext;
import io.tidemark.common.metadata.image.MirrorsImage;
import io.tidemark.common.status.BackupResponse;
import io.tidemark.replication.directory.LogDirectory;
import io.tidemark.replication.directory.LogStore;
import io.tidemark.replication.space.DiskSpace;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;

/**
 * Measures the log directories of this broker for the restores of the cluster. Safe on any thread.
 *
 * @param thread may block
 */
public record LocalDisks(BrokerContext broker, Executor thread) {
    /** A restore stays half a reserve, and at least this much, above the level at which deleted topics are purged. */
    private static final long MIN_MARGIN_BYTES = 16L << 20;

    /** Responds to a {@link DiskQuery} on any thread. */
    public void measure(ByteString query, Consumer<BackupResponse> respond) {
        try {
            if (DiskQuery.parseFrom(query).getWithReplicas())
                broker.replicas().collect(this::restoredReplicas, replicas -> report(replicas, respond));
            else
                report(List.of(), respond);
        } catch (IOException e) {
            respond.accept(JobQueue.failure(e));
        }
    }

    private List<DiskReport.Replica> restoredReplicas(ShardReplicas shard) {
        MirrorsImage mirrors = broker.images().get().mirrors();
        return shard.partitions().stream()
                .filter(each -> mirrors.isBeingRestored(each.id().topicId()))
                .map(each -> DiskReport.Replica.newBuilder().setTopic(each.id().topic())
                        .setPartition(each.id().partition()).setBytes(each.log().sizeInBytes())
                        .setEndOffset(each.log().logEndOffset()).build())
                .toList();
    }

    private void report(List<DiskReport.Replica> replicas, Consumer<BackupResponse> respond) {
        try {
            thread.execute(() -> {
                try {
                    respond.accept(
                            BackupResponse.newBuilder().setStepResult(describe(replicas).toByteString())
                                    .build());
                } catch (IOException e) {
                    respond.accept(JobQueue.failure(e));
                }
            });
        } catch (RejectedExecutionException _) {
            respond.accept(JobQueue.failure(new TransientFailure("Its disks do not respond.")));
        }
    }

    private DiskReport describe(List<DiskReport.Replica> replicas) throws IOException {
        LogStore store = broker.replicas().store();
        DiskReport.Builder report = DiskReport.newBuilder();
        for (LogDirectory each : store.directories()) {
            if (each.failure() != null)
                continue;
            DiskSpace space = each.space();
            String volume = space.volumeId();
            report.addDirectoriesBuilder().setPath(each.path().toString())
                    .setVolume(volume.isEmpty() ? broker.config().nodeId() + ":" + each.path() : volume)
                    .setFreeBytes(space.freeBytes())
                    .setFloorBytes(
                            space.purgeLevelBytes() + Math.max(MIN_MARGIN_BYTES, space.reserveBytes() / 2))
                    .setLogCount(each.logCount()).setCordoned(store.isCordoned(each.path()))
                    .addAllReplicas(replicas.stream().filter(replica -> each.equals(
                            store.directoryOf(
                                    new TopicPartition(replica.getTopic(), replica.getPartition()))))
                            .toList());
        }
        return report.build();
    }
}
