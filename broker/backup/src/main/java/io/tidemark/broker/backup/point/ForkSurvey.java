package io.tidemark.broker.backup.point;

import io.tidemark.broker.backup.store.ForkCatalog;
import io.tidemark.broker.backup.store.HistoryFork;
import io.tidemark.broker.backup.store.PointCatalog;
import io.tidemark.broker.backup.store.PointName;
import io.tidemark.common.metadata.record.BackupChanged;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What the store says about other writers of this cluster's history, for the status. Each text is sentences, or empty.
 *
 * @param history the one to which the texts apply
 */
record ForkSurvey(String history, String newHistory, String secondWriter) {
    static final ForkSurvey NONE = new ForkSurvey("", "", "");

    /** How long the status mentions a fork. */
    static final long NEWS_MS = 7 * 86_400_000L;

    /** Reads the store. */
    static ForkSurvey of(PointCatalog catalog, Supplier<BackupChanged> state, long recoveryId)
            throws IOException {
        if (!state.get().hasNewest())
            return NONE;
        PointName newest = PointName.of(state.get().getNewest());
        ForkCatalog forks = catalog.forks();
        long nowMs = catalog.wallMs().getAsLong();
        String newHistory = forks.originOf(newest.history())
                .filter(each -> each.hasParent() && nowMs - each.timeMs() < NEWS_MS).map(ForkSurvey::ofOrigin)
                .orElse("");
        boolean isRecovered = forks.isRecoveredSince(newest.history(), recoveryId);
        Optional<String> secondWriter = unknownSuccessor(catalog, newest, state)
                .map(each -> isRecovered ? ofPointBeyondRecovery(each) : ofForeignPoint(each));
        List<HistoryFork> branches = forks.branchesOf(newest.history());
        return new ForkSurvey(newest.history(), newHistory,
                secondWriter.or(() -> branches.stream()
                        .filter(each -> nowMs - each.timeMs() < NEWS_MS
                                || (each.claimsParent() && each.retentionMs() < 0))
                        .findFirst().map(ForkSurvey::ofBranch)).orElse(""));
    }

    /** Reads the metadata last, which has each attempt of this cluster before the store has its point. */
    private static Optional<PointName> unknownSuccessor(PointCatalog catalog, PointName newest,
            Supplier<BackupChanged> state) throws IOException {
        return catalog.findIntact(newest.next()).filter(point -> {
            BackupChanged now = state.get();
            return PointName.of(now.getNewest()).equals(newest) && !PointSuccession.isAttemptOf(point, now);
        }).map(PointName::of);
    }

    private static String ofForeignPoint(PointName point) {
        return "A second writer, such as a copy of this cluster or its original, has written the point "
                + point
                + ". This cluster does not use it, and begins a new history with its next point.";
    }

    /** Recovered metadata may lack the cluster's last points, so such a point proves no second writer. */
    private static String ofPointBeyondRecovery(PointName point) {
        return "The point " + point + " is later than the metadata from which the quorum was recovered. "
                + "It is this cluster's own, unless the former cluster or a copy has gone on writing; "
                + "restore it with --point. The next point begins a new history.";
    }

    static String ofOrigin(HistoryFork fork) {
        return "This cluster has begun the new history " + fork.history() + ", since " + fork.reason()
                + ". It deletes nothing from the history " + fork.parentHistory() + ".";
    }

    private static String ofBranch(HistoryFork fork) {
        String left = "Another cluster has left this history after " + fork.parent()
                + " and writes the history "
                + fork.history() + ", since " + fork.reason() + ".";
        return !fork.claimsParent() ? left
                : left + " The points up to that one stay for its retention time too, unless you delete forks/"
                        + fork.parentHistory() + "/" + fork.history() + ".";
    }
}
