package io.tidemark.broker.backup.restore;

import io.tidemark.broker.backup.job.BackupJob;
import io.tidemark.broker.backup.store.BlockAddress;
import io.tidemark.broker.backup.store.BlockKind;
import io.tidemark.broker.backup.store.BlockReader;
import io.tidemark.broker.backup.store.LogExtent;
import io.tidemark.broker.backup.store.PointCatalog;
import io.tidemark.broker.backup.store.PointName;
import io.tidemark.broker.backup.store.RestorePoint;
import io.tidemark.broker.backup.store.SavedLog;
import io.tidemark.broker.backup.store.SavedOffsets;
import io.tidemark.broker.backup.store.SavedRange;
import io.tidemark.broker.backup.store.SavedTopic;
import io.tidemark.broker.backup.store.TransferWindow;
import io.tidemark.common.config.key.Secret;
import io.tidemark.common.port.IoAction;
import io.tidemark.common.status.BackupResponse;
import io.tidemark.replication.objectstore.DamagedObjectException;
import io.tidemark.replication.objectstore.ObjectStore;
import io.tidemark.replication.record.FollowerChecks;
import io.tidemark.replication.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Downloads all that a point refers to, and checks it as a restore would. Used by the thread of its job. */
public final class PointVerifier {
    /** It stops after so many. */
    static final int MAX_DEFECTS = 1_000;

    private final RestorePoint point;
    private final BlockReader blocks;
    private final TransferWindow downloads;
    private final BackupJob job;
    private final Map<String, String> topicNames = new HashMap<>();
    private final Set<String> defects = new LinkedHashSet<>();

    public PointVerifier(ObjectStore store, RestorePoint point, TransferWindow downloads, BackupJob job) {
        this.point = point;
        this.downloads = downloads;
        this.job = job;
        blocks = new BlockReader(store, point.getHistory());
    }

    public BackupResponse run(Optional<Secret> passphrase) throws IOException {
        job.enter("Verifying " + PointName.of(point), point.getRecordBytes());
        StoredSettings settings = new StoredSettings(blocks, point);
        examine(this::checkTopics);
        examine(settings::plain);
        examine(() -> {
            if (settings.secrets(passphrase).isEmpty())
                defects.add(StoredSettings.WRONG_PASSPHRASE);
        });
        for (BlockAddress each : point.getOffsetsList())
            examine(() -> blocks.readAll(BlockKind.OFFSETS, List.of(each), SavedOffsets.parser()));
        for (BlockAddress each : point.getLogsList())
            examine(() -> blocks.forEach(BlockKind.LOGS, List.of(each), SavedLog.parser(), this::checkLog));
        downloads.drain();
        BackupResponse.Builder response = BackupResponse.newBuilder().addPoints(PointCatalog.summaryOf(point))
                .addAllDefects(defects.stream().limit(MAX_DEFECTS).toList());
        if (defects.size() >= MAX_DEFECTS)
            response.addWarnings("The verification has stopped after " + MAX_DEFECTS + " defects.");
        if (point.getOmittedSecretCount() > 0)
            response.addWarnings(StoredSettings.NO_SECRETS);
        return response.build();
    }

    private void examine(IoAction examination) throws IOException {
        job.checkCancelled();
        if (defects.size() < MAX_DEFECTS)
            defectOf(examination).ifPresent(defects::add);
    }

    private static Optional<String> defectOf(IoAction examination) throws IOException {
        try {
            examination.run();
            return Optional.empty();
        } catch (DamagedObjectException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private void checkTopics() throws IOException {
        List<SavedTopic> topics = blocks.topicsOf(point);
        topics.forEach(each -> topicNames.put(each.getId(), each.getName()));
        SavedRange.ofTopics(blocks, point, topics);
    }

    private void checkLog(SavedLog log) throws IOException {
        String partition = topicNames.getOrDefault(log.getTopicId(), log.getTopicId()) + "-"
                + log.getPartition();
        if (!SavedRange.isWhole(log))
            defects.add("The restore point lacks records of " + partition + ".");
        for (LogExtent listed : log.getExtentsList()) {
            examine(() -> {
                for (LogExtent each : blocks.expand(listed))
                    checkExtent(partition, each);
            });
        }
    }

    private void checkExtent(String partition, LogExtent extent) throws IOException {
        downloads.add(extent.getBlock().getLength(), () -> defectOf(() -> checkBatches(extent)), defect -> {
            job.advance(extent.getBytes());
            defect.ifPresent(text -> defects.add("%s It has the offsets %d to %d of %s."
                    .formatted(text, extent.getBaseOffset(), extent.getEndOffset() - 1, partition)));
        });
    }

    private void checkBatches(LogExtent extent) throws IOException {
        ByteBuffer batches = blocks.read(BlockKind.BATCHES, extent.getBlock());
        RecordBatch last = new RecordBatch();
        if (FollowerChecks.wholeBatches(batches, last) != batches.limit()
                || FollowerChecks.check(batches, batches.limit(), last, extent.getBaseOffset(), -1) != null
                || last.nextOffset() != extent.getEndOffset())
            throw new DamagedObjectException(
                    "The object " + blocks.objectOf(extent.getBlock()) + " has invalid batches.");
    }
}
