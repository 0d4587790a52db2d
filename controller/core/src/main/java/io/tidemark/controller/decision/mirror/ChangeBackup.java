package io.tidemark.controller.decision.mirror;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.KnownFeatures;
import io.tidemark.common.metadata.record.BackupChanged;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.NoOp;
import io.tidemark.common.metadata.record.PointIdentity;
import io.tidemark.common.mirror.BackupChange;
import io.tidemark.common.mirror.MirrorResponse;
import io.tidemark.common.mirror.PointAttempt;
import io.tidemark.controller.decision.ControllerResult;
import io.tidemark.controller.decision.DecisionContext;
import io.tidemark.controller.decision.Refusal;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;

/** Decides a change for a restore point or a restore. Each may be repeated without harm. */
final class ChangeBackup {
    /** How many attempts at one point the metadata keeps. */
    static final int MAX_ATTEMPTS = 16;

    private static final String SUPERSEDED = "Another broker has made a restore point meanwhile.";

    private ChangeBackup() {}

    static ControllerResult<MirrorResponse> decide(ClusterImage image, BackupChange change,
            DecisionContext context) {
        MirrorBatch batch = new MirrorBatch(image);
        return change(batch, change, context)
                .map(refusal -> ControllerResult
                        .withoutRecords(ChangeMirror.refused(refusal.error(), refusal.why())))
                .orElseGet(batch::result);
    }

    private static Optional<Refusal> change(MirrorBatch batch, BackupChange change, DecisionContext context) {
        if (batch.image().features().level(KnownFeatures.METADATA_VERSION) < KnownFeatures.WITH_BACKUPS)
            return MirrorBatch
                    .invalid("Backups need level " + KnownFeatures.WITH_BACKUPS + " of metadata.version.");
        return switch (change.getChangeCase()) {
            case SYNCHRONIZE ->
                batch.add(List.of(MetadataRecord.newBuilder().setNoOp(NoOp.getDefaultInstance()).build()));
            case BEGIN -> begin(batch, change.getBegin());
            case COMPLETE -> complete(batch, change.getComplete());
            case RESTORE_SETTINGS ->
                TopicTransitions.untilRefused(change.getRestoreSettings().getRecordsList(),
                        new SettingsRestoration(batch, context)::add);
            case CREATE_TOPICS -> TopicTransitions.untilRefused(change.getCreateTopics().getTopicsList(),
                    new TopicRestoration(batch, context)::create);
            case FINISH_TOPICS -> TopicTransitions.untilRefused(change.getFinishTopics().getTopicsList(),
                    new TopicRestoration(batch, context)::finish);
            case CHANGE_NOT_SET ->
                MirrorBatch.invalid("The controller does not support this change: upgrade all nodes.");
        };
    }

    private static Optional<Refusal> begin(MirrorBatch batch, PointAttempt begun) {
        BackupChanged.Builder state = batch.image().backup().toBuilder();
        if (!state.getNewest().equals(begun.getNewest()))
            return outdated(SUPERSEDED);
        if (state.getAttemptsCount() >= MAX_ATTEMPTS)
            state.removeAttempts(0);
        return store(batch, state.addAttempts(begun.getAttempt()));
    }

    private static Optional<Refusal> complete(MirrorBatch batch, PointIdentity point) {
        BackupChanged state = batch.image().backup();
        if (state.getNewest().equals(point))
            return Optional.empty();
        return state.getAttemptsList().contains(point.toBuilder().clearTimeMs().build())
                ? store(batch, BackupChanged.newBuilder().setNewest(point)) : outdated(SUPERSEDED);
    }

    private static Optional<Refusal> store(MirrorBatch batch, BackupChanged.Builder state) {
        return batch.add(List.of(MetadataRecord.newBuilder().setBackupChanged(state).build()));
    }

    /** Returns a refusal after which the broker reads the metadata again, and retries. */
    static Optional<Refusal> outdated(String why) {
        return Optional.of(new Refusal(Errors.FENCED_LEADER_EPOCH, why));
    }
}
