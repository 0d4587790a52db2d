package io.tidemark.broker.backup.point;

import io.tidemark.broker.backup.job.PointStep;
import io.tidemark.broker.backup.store.PointCatalog;
import io.tidemark.broker.backup.store.PointName;
import io.tidemark.broker.backup.store.RestorePoint;
import io.tidemark.common.metadata.record.BackupChanged;
import io.tidemark.common.metadata.record.PointIdentity;
import io.tidemark.common.port.Randomness;
import java.io.IOException;
import java.util.Optional;

/**
 * Decides which point comes next. A cluster continues a history only while the store and its own metadata agree on the
 * end of it. Otherwise it begins a new one, and so never builds on another cluster's objects, or deletes them.
 */
record PointSuccession(PointCatalog catalog, Randomness randomness) {

    /** Returns a point that this cluster has stored, but whose coordinator has failed to record that. */
    Optional<PointIdentity> unrecorded(BackupChanged state) throws IOException {
        if (state.getAttemptsCount() == 0)
            return Optional.empty();
        return catalog.findIntact(PointName.of(state.getAttemptsList().getLast()))
                .map(PointSuccession::identityOf)
                .filter(found -> state.getAttemptsList().contains(found.toBuilder().clearTimeMs().build()));
    }

    /** Returns the name and the parent of the next point. */
    PointStep.Builder next(BackupChanged state) throws IOException {
        PointName newest = PointName.of(state.getNewest());
        if (state.hasNewest() && catalog.has(newest) && !catalog.has(newest.next())) {
            PointStep.Builder next = named(newest.next());
            catalog.findIntact(newest).map(RestorePoint::getAttempt)
                    .filter(attempt -> attempt == state.getNewest().getAttempt())
                    .ifPresent(next::setParentAttempt);
            return next;
        }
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
