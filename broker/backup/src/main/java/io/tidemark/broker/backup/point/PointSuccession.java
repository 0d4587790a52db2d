package io.tidemark.broker.backup.point;

import io.tidemark.broker.backup.job.PointStep;
import io.tidemark.broker.backup.store.HistoryFork;
import io.tidemark.broker.backup.store.PointCatalog;
import io.tidemark.broker.backup.store.PointName;
import io.tidemark.broker.backup.store.RestorePoint;
import io.tidemark.common.metadata.record.BackupChanged;
import io.tidemark.common.metadata.record.PointIdentity;
import io.tidemark.common.port.Randomness;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Decides which point comes next. A cluster continues a history only while the store and its own metadata agree on the
 * end of it, and while it has the disks and the quorum that have written it. Otherwise it begins a new one, and so never
 * builds on another cluster's objects, or deletes them.
 */
record PointSuccession(PointCatalog catalog, Randomness randomness) {

    /** Returns a point that this cluster has stored, but whose coordinator has failed to record that. */
    Optional<PointIdentity> unrecorded(BackupChanged state) throws IOException {
        if (state.getAttemptsCount() == 0)
            return Optional.empty();
        return catalog.findIntact(PointName.of(state.getAttemptsList().getLast()))
                .filter(found -> isAttemptOf(found, state)).map(PointSuccession::identityOf);
    }

    static boolean isAttemptOf(RestorePoint point, BackupChanged state) {
        return state.getAttemptsList().contains(identityOf(point).toBuilder().clearTimeMs().build());
    }

    /** Says why the next point must begin a history; nothing if it need not, or is simply the cluster's first. */
    Optional<HistoryFork.Cause> causeOfFork(BackupChanged state, long recoveryId, boolean isCopy)
            throws IOException {
        PointName newest = PointName.of(state.getNewest());
        if (!state.hasNewest())
            return recoveryId == 0 ? Optional.empty() : Optional.of(HistoryFork.Cause.RECOVERED_QUORUM);
        if (catalog.forks().isRecoveredSince(newest.history(), recoveryId))
            return Optional.of(HistoryFork.Cause.RECOVERED_QUORUM);
        if (isCopy)
            return Optional.of(HistoryFork.Cause.COPIED_DISKS);
        if (catalog.has(newest.next()))
            return Optional.of(HistoryFork.Cause.SECOND_WRITER);
        // A copy keeps this cluster's newest point even after the next one has expired.
        boolean hasLater = catalog.list().getOrDefault(newest.history(), List.of()).stream()
                .anyMatch(each -> each.number() > newest.number());
        if (hasLater)
            return Optional.of(HistoryFork.Cause.SECOND_WRITER);
        return catalog.has(newest) ? Optional.empty() : Optional.of(HistoryFork.Cause.LOST_POINT);
    }

    /** Returns the name and the parent of the point that continues the history. */
    PointStep.Builder next(BackupChanged state) throws IOException {
        PointName newest = PointName.of(state.getNewest());
        PointStep.Builder next = named(newest.next());
        catalog.findIntact(newest).map(RestorePoint::getAttempt)
                .filter(attempt -> attempt == state.getNewest().getAttempt())
                .ifPresent(next::setParentAttempt);
        return next;
    }

    /** Returns the name of the first point of a new history: that of the last attempt, so that its uploads count. */
    PointStep.Builder first(BackupChanged state) throws IOException {
        if (state.getAttemptsCount() > 0) {
            PointName begun = PointName.of(state.getAttemptsList().getLast());
            if (begun.number() == 1 && !catalog.list().containsKey(begun.history()) && !catalog.has(begun))
                return named(begun);
        }
        return named(PointName.first(randomness));
    }

    private static PointStep.Builder named(PointName name) {
        return PointStep.newBuilder().setHistory(name.history()).setNumber(name.number());
    }

    static PointIdentity identityOf(RestorePoint point) {
        return PointIdentity.newBuilder().setHistory(point.getHistory()).setNumber(point.getNumber())
                .setAttempt(point.getAttempt()).setTimeMs(point.getTimeMs()).build();
    }
}
