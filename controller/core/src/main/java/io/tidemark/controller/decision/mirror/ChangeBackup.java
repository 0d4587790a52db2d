package io.tidemark.controller.decision.mirror;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.KnownFeatures;
import io.tidemark.common.metadata.image.LostObjects;
import io.tidemark.common.metadata.record.BackupChanged;
import io.tidemark.common.metadata.record.LostObject;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.NoOp;
import io.tidemark.common.metadata.record.PointIdentity;
import io.tidemark.common.mirror.BackupChange;
import io.tidemark.common.mirror.LostObjectUpdate;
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
            case LOST_OBJECTS -> updateLostObjects(batch, change.getLostObjects());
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
        if (!state.getAttemptsList().contains(point.toBuilder().clearTimeMs().build()))
            return outdated(SUPERSEDED);
        BackupChanged.Builder completed = BackupChanged.newBuilder().setNewest(point);
        if (point.getHistory().equals(state.getNewest().getHistory()))
            completed.addAllLostObjects(state.getLostObjectsList());
        return store(batch, completed);
    }

    private static Optional<Refusal> updateLostObjects(MirrorBatch batch, LostObjectUpdate update) {
        BackupChanged state = batch.image().backup();
        // The report may be from before the cluster has begun another history.
        String folder = "data/" + state.getNewest().getHistory() + "/";
        List<LostObject> noted = update.getNotedList().stream()
                .filter(each -> each.getName().startsWith(folder))
                .toList();
        return store(batch, state.toBuilder().clearLostObjects()
                .addAllLostObjects(
                        LostObjects.updated(state.getLostObjectsList(), noted, update.getForgottenList())));
    }

    private static Optional<Refusal> store(MirrorBatch batch, BackupChanged.Builder state) {
        return batch.add(List.of(MetadataRecord.newBuilder().setBackupChanged(state).build()));
    }

    /** Returns a refusal after which the broker reads the metadata again, and retries. */
    static Optional<Refusal> outdated(String why) {
        return Optional.of(new Refusal(Errors.FENCED_LEADER_EPOCH, why));
    }
}
