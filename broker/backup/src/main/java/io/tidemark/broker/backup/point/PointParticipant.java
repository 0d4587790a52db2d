package io.tidemark.broker.backup.point;

import io.tidemark.broker.backup.job.BackupContext;
import io.tidemark.broker.backup.job.BackupJob;
import io.tidemark.broker.backup.job.PointStep;
import io.tidemark.broker.backup.job.StepResult;
import io.tidemark.broker.backup.job.TransientFailure;
import io.tidemark.broker.backup.store.BlockKind;
import io.tidemark.broker.backup.store.BlockWriter;
import io.tidemark.broker.backup.store.PartitionId;
import io.tidemark.broker.backup.store.PointName;
import io.tidemark.broker.backup.store.SavedLog;
import io.tidemark.broker.backup.store.SavedRange;
import io.tidemark.broker.replica.LocalLeader;
import io.tidemark.replication.log.LogPin;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out the phases of restore points on this broker. Used by the jobs of one queue. */
public final class PointParticipant {
    private static final Logger LOG = LoggerFactory.getLogger(PointParticipant.class);

    private final BackupContext context;
    private final CutSources sources;
    private final DiskOrigin origin;
    private Optional<String> mounts = Optional.empty();
    private List<String> places = List.of();
    private final KnownCopies copies;
    private @Nullable LocalCut cut;
    private int lastPhase;

    /** Holds for this process even if a full disk has refused the record. */
    private boolean isOriginal;

    public PointParticipant(BackupContext context, CutSources sources, DiskOrigin origin) {
        this.context = context;
        this.sources = sources;
        this.origin = origin;
        copies = new KnownCopies(context.store());
    }

    public StepResult run(PointStep step, BackupJob job) throws IOException {
        StepResult.Builder result = StepResult.newBuilder();
        switch (step.getPhase()) {
            case COPY_BULK -> copyBulk(step, job);
            case PREPARE -> prepare(step, job);
            case PAUSE_COMMITS -> advance(step).pauseCommits(job);
            case NOTE_OFFSETS -> advance(step).noteOffsets(job);
            case NOTE_ENDS -> advance(step).noteEnds(job, copies, step.getMetadataEndOffset());
            case RESUME_COMMITS -> result.addAllPartitions(advance(step).resumeCommits(job, copies));
            case COPY_REST -> copyRest(advance(step), step, job, result);
            case ABANDON -> abandon(step, result);
            case PHASE_UNSPECIFIED, UNRECOGNIZED ->
                throw new IOException("It lacks a phase of the backup: upgrade all nodes.");
        }
        return result.build();
    }

    private void prepare(PointStep step, BackupJob job) throws IOException {
        closeCut();
        cut = new LocalCut(context, sources, step, job);
        lastPhase = step.getPhaseValue();
    }

    /** Returns the cut, if this broker has taken part in all its phases so far. */
    private LocalCut advance(PointStep step) throws TransientFailure {
        if (cut == null || !cut.isOf(step) || step.getPhaseValue() != lastPhase + 1)
            throw new TransientFailure("It has missed a phase of the restore point.");
        lastPhase++;
        return cut;
    }

    private void abandon(PointStep step, StepResult.Builder result) throws IOException {
        if (cut != null && cut.isOf(step))
            closeCut();
        switch (step.getErrand()) {
            case REPORT_ORIGIN -> reportOrigin(result);
            case RECORD_ORIGIN -> recordOrigin();
            case FORGET_UPLOADS -> copies.clear();
            case ERRAND_UNSPECIFIED, UNRECOGNIZED -> {
                return;
            }
        }
        result.addErrandBrokers(context.brokerId());
    }

    private void reportOrigin(StepResult.Builder result) throws IOException {
        Optional<String> evidence = isOriginal ? Optional.empty() : origin.evidenceOfCopy();
        if (evidence.isPresent()) {
            result.addEvidenceOfCopies("broker " + context.brokerId() + ": " + evidence.get());
            return;
        }
        // They cannot change under open logs, and a disk that stalls later must not hold up each point here.
        mounts = mounts.or(origin::mounts);
        mounts.ifPresent(result::addMounts);
        if (places.isEmpty())
            places = origin.places();
        result.addAllPlaces(places);
        if (isOriginal || origin.isRecorded())
            result.addOriginalBrokers(context.brokerId());
    }

    private void recordOrigin() {
        if (!isOriginal)
            origin.record();
        isOriginal = true;
    }

    private void closeCut() {
        if (cut != null)
            cut.close();
        cut = null;
    }

    /** Uploads most records before the cut, so that little can change between the cut and the end of its upload. */
    private void copyBulk(PointStep step, BackupJob job) throws IOException {
        closeCut();
        Set<Uuid> topics = TopicScope.savedIds(context.image(), step.getExcludedTopics());
        List<CopiedLog.LogMark> led = job.call(done -> context.broker().replicas()
                .collect(shard -> shard.partitions().stream()
                        .filter(each -> topics.contains(each.id().topicId()))
                        .flatMap(each -> PinnedLog.markOf(each).stream()).toList(), done));
        copies.prepare(step, led.stream().map(each -> PartitionId.of(each.id())).toList());
        job.expect(uncopiedBytes(led));
        LogUploader uploader = newUploader(step, job);
        for (CopiedLog.LogMark each : led) {
            SavedRange copy = SavedRange.of(copies.of(each.id()));
            if (copy.endOffset() != each.endOffset() || LogUploader.isBloated(copy.bytes(), each))
                copyBulkOf(each, uploader, job);
        }
        uploader.writer().flush();
        copies.addUploaded(uploader.writer().uploadedBytes());
    }

    private long uncopiedBytes(List<CopiedLog.LogMark> logs) {
        return logs.stream().mapToLong(each -> each.bytesFrom(copies.of(each.id()).getEndOffset())).sum();
    }

    private void copyBulkOf(CopiedLog.LogMark led, LogUploader uploader, BackupJob job) throws IOException {
        AtomicBoolean isHeld = new AtomicBoolean(true);
        try {
            PinnedLog log = job.onLeader(
                    new LocalLeader(context.broker().replicas(), led.id(), led.leaderEpoch()), "the leader",
                    partition -> PinnedLog.of(partition, new LogPin(LogPin.KEEP_NOTHING, isHeld::get)));
            uploader.copyBulk(log.open(context.broker(), job), copies.of(led.id()), copies::put);
        } catch (TransientFailure e) {
            job.checkCancelled();
            LOG.debug("Leaving the rest of {} to a later phase: {}", led.id(), e.getMessage());
        } finally {
            isHeld.set(false);
        }
    }

    private void copyRest(LocalCut noted, PointStep step, BackupJob job, StepResult.Builder result)
            throws IOException {
        try {
            List<CopiedLog> logs = noted.logs().stream().map(each -> each.open(context.broker(), job))
                    .toList();
            copies.prepare(step, logs.stream().map(each -> PartitionId.of(each.mark().id())).toList());
            job.expect(uncopiedBytes(logs.stream().map(CopiedLog::mark).toList()));
            LogUploader uploader = newUploader(step, job);
            List<SavedLog> saved = uploader.copyRest(logs, each -> copies.of(each.mark().id()));
            copies.finish(step, saved);
            result.addAllDeletedTopicIds(uncopiedTopics(logs, saved));
            BlockWriter writer = uploader.writer();
            result.addAllLogs(writer.packAll(BlockKind.LOGS, saved.iterator()))
                    .addAllOffsets(noted.writeOffsets(writer));
            writer.flush();
            copies.addUploaded(writer.uploadedBytes());
            result.addUploadedBytes(copies.uploadedBytes());
        } finally {
            closeCut();
        }
    }

    private static List<String> uncopiedTopics(List<CopiedLog> logs, List<SavedLog> saved) {
        Set<PartitionId> copied = saved.stream().map(PartitionId::of).collect(Collectors.toSet());
        return logs.stream().map(each -> each.mark().id()).filter(id -> !copied.contains(PartitionId.of(id)))
                .map(id -> id.topicId().toString()).distinct().toList();
    }

    private LogUploader newUploader(PointStep step, BackupJob job) throws IOException {
        PointName point = PointName.parse(KnownCopies.pointOf(step).toString());
        return new LogUploader(context.reader(point.history()), context.newWriter(point, job),
                BlockWriter.OBJECT_BYTES);
    }
}
