package io.tidemark.broker.console.backups;

import io.tidemark.broker.console.cluster.OverviewPages;
import io.tidemark.broker.console.cluster.OverviewPages.HealthVerdict;
import io.tidemark.broker.console.web.Href;
import io.tidemark.broker.console.web.MenuItem;
import io.tidemark.broker.console.web.PageResult;
import io.tidemark.broker.console.web.PageResult.FullPage;
import io.tidemark.broker.console.web.PageResult.PagePart;
import io.tidemark.broker.console.web.PageResult.SeeOther;
import io.tidemark.broker.console.web.Routes;
import io.tidemark.broker.console.web.View;
import io.tidemark.broker.console.web.Visit;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.backup.BackupCoordinator;
import io.tidemark.common.admin.health.HealthFinding;
import io.tidemark.common.status.BackupRequest;
import io.tidemark.common.status.BackupResponse;
import io.tidemark.common.status.BackupStatus;
import io.tidemark.common.status.PointCreation;
import java.util.List;

/** Shows the state of the backup, and makes a restore point. */
public final class BackupPages {
    /** How long the action waits for its point. After that the page shows the progress. */
    private static final int CREATE_WAIT_MS = 3_000;

    /** The status, and whether the open page must read its list of points again. */
    public record BackupOverview(BackupStatus status, boolean hasNewPoint) implements View {}

    public record BackupsOff() implements View {}

    public record BackupVerdict(List<HealthFinding> findings, int againInMs) implements View {}

    private BackupPages() {}

    public static void addTo(Routes routes) {
        routes.page("backups", BackupPages::overview);
        routes.page("backups-health", BackupPages::health);
        routes.action("backup-create", BackupPages::create);
        PointPages.addTo(routes);
    }

    private static PageResult overview(Visit visit) throws CommandException {
        View view = new BackupCoordinator(visit.cluster()).statusIfOn()
                .<View>map(status -> new BackupOverview(status,
                        !visit.all("seen").isEmpty() && !visit.text("seen").equals(status.getNewestPoint())))
                .orElseGet(BackupsOff::new);
        return new FullPage(MenuItem.BACKUPS, "Backups", view);
    }

    private static PageResult health(Visit visit) throws CommandException {
        HealthVerdict verdict = OverviewPages.diagnose(visit);
        return new PagePart(new BackupVerdict(verdict.diagnosis().backupFindings(), verdict.againInMs()));
    }

    private static PageResult create(Visit visit) throws CommandException {
        BackupCoordinator coordinator = new BackupCoordinator(visit.cluster());
        if (coordinator.status().hasRunning())
            throw new CommandException("A restore point is being made; wait until it is finished");
        BackupRequest.Builder job = BackupRequest.newBuilder().setCreate(PointCreation.getDefaultInstance());
        long deadlineMs = visit.clock().monotonicMs() + CREATE_WAIT_MS;
        BackupResponse response = coordinator.start(job);
        while (response.hasProgress() && visit.clock().monotonicMs() < deadlineMs)
            response = coordinator.poll(job);
        if (response.hasProgress()) {
            // The point must not depend on a page that stays open.
            visit.continueInBackground("the restore point", () -> awaitEnd(coordinator, job));
            return new SeeOther(Href.to("backups"),
                    "The restore point is being made. You may leave this page.");
        }
        String created = "Created restore point " + response.getPoints(0).getName() + ". ";
        if (response.getDefectsCount() > 0)
            throw new CommandException(created + String.join(" ", response.getDefectsList()));
        return new SeeOther(Href.to("backups"), created + String.join(" ", response.getWarningsList()));
    }

    /** The broker's status has the outcome. */
    private static void awaitEnd(BackupCoordinator coordinator, BackupRequest.Builder job)
            throws CommandException {
        for (boolean isRunning = true; isRunning;)
            isRunning = coordinator.poll(job).hasProgress();
    }
}
