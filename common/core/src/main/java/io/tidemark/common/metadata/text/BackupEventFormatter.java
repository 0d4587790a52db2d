package io.tidemark.common.metadata.text;

import io.tidemark.common.metadata.record.BackupChanged;
import io.tidemark.common.metadata.record.PointIdentity;

/** Describes the state of the cluster's backup. */
final class BackupEventFormatter {
    private BackupEventFormatter() {}

    static String state(BackupChanged event) {
        String point = event.getAttemptsCount() == 0 ? name(event.getNewest()) + " is complete"
                : name(event.getAttemptsList().getLast()) + " is begun";
        return event.getLostObjectsCount() == 0 ? point
                : point + "; lost objects: " + event.getLostObjectsCount();
    }

    private static String name(PointIdentity point) {
        return "restore point " + point.getHistory() + "-" + point.getNumber();
    }
}
