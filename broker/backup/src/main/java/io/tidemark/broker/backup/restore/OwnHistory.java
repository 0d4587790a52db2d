package io.tidemark.broker.backup.restore;

import io.tidemark.broker.backup.store.HistoryFork;
import io.tidemark.broker.backup.store.PointCatalog;
import io.tidemark.broker.backup.store.PointName;
import io.tidemark.broker.backup.store.RestorePoint;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.QuorumRecovery;
import io.tidemark.common.metadata.record.BackupChanged;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The part of a history that this cluster has written. Any later point is a second writer's.
 *
 * @param isUncertain whether the quorum was recovered after the last point, so that the metadata may lack own ones
 * @param isShared whether naming the history does not tell which of its writers is meant
 */
record OwnHistory(PointName last, boolean isUncertain, boolean isShared) {
    /** How many former histories a selection follows. */
    private static final int MAX_HISTORIES = 16;

    /** Returns the cluster's present history and then those that it has left; nothing if it has no point. */
    static List<OwnHistory> of(PointCatalog catalog, ClusterImage image) throws IOException {
        List<OwnHistory> histories = new ArrayList<>();
        if (!image.backup().hasNewest())
            return histories;
        PointName newest = newestOf(catalog, image.backup());
        histories.add(new OwnHistory(newest,
                catalog.forks().isRecoveredSince(newest.history(), QuorumRecovery.id(image)), true));
        while (histories.size() < MAX_HISTORIES) {
            Optional<HistoryFork> fork = catalog.forks().originOf(histories.getLast().last().history());
            if (fork.isEmpty() || !fork.get().hasParent())
                break;
            histories.add(new OwnHistory(fork.get().parent(),
                    fork.get().cause() == HistoryFork.Cause.RECOVERED_QUORUM,
                    fork.get().cause() == HistoryFork.Cause.SECOND_WRITER));
        }
        return histories;
    }

    /** The store has a point before the metadata has it. */
    private static PointName newestOf(PointCatalog catalog, BackupChanged state) throws IOException {
        PointName newest = PointName.of(state.getNewest());
        boolean hasUnrecorded = state.getAttemptsCount() > 0 && catalog.findIntact(newest.next())
                .map(RestorePoint::getAttempt)
                .filter(stored -> state.getAttemptsList().stream()
                        .anyMatch(each -> each.getAttempt() == stored))
                .isPresent();
        return hasUnrecorded ? newest.next() : newest;
    }

    boolean has(PointName point) {
        return point.number() <= last.number();
    }

    /** Throws if a point that was selected from the whole history is not this cluster's. */
    void requireOwn(PointName point) throws IOException {
        if (!has(point))
            throw new IOException("The restore point " + point
                    + (isUncertain ? " is later than the metadata from which the quorum was recovered"
                            : " is that of a second writer, such as a copy of this cluster or its original")
                    + ". This cluster's last point in that history is " + last
                    + ": choose one with --point.");
    }
}
