package io.tidemark.broker.console.backups;

import io.tidemark.broker.console.web.Formats;
import io.tidemark.broker.console.web.MenuItem;
import io.tidemark.broker.console.web.PageResult;
import io.tidemark.broker.console.web.PageResult.FullPage;
import io.tidemark.broker.console.web.Paged;
import io.tidemark.broker.console.web.Routes;
import io.tidemark.broker.console.web.View;
import io.tidemark.broker.console.web.Visit;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.backup.BackupCoordinator;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.ShellWord;
import io.tidemark.common.status.BackupRequest;
import io.tidemark.common.status.BackupResponse;
import io.tidemark.common.status.PointListing;
import io.tidemark.common.status.PointSummary;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.internals.Topic;

/** Lists the restore points, and shows the commands for one. A restore may take hours, so it is left to them. */
public final class PointPages {
    /** How many points of each history are read at first. The broker downloads an object for each. */
    private static final int RECENT_POINTS = 20;
    private static final int MAX_POINTS = 2_000;
    private static final int LIST_TIMEOUT_MS = 12_000;

    /**
     * The points, those of this cluster first.
     *
     * @param ownHistory how the names of this cluster's points begin; empty before its first point
     * @param hasMore whether only the recent points were read, and there are older ones
     */
    public record PointList(Paged<PointSummary> points, String ownHistory, List<String> notes,
            boolean hasMore) implements View {
        public boolean isForeign(PointSummary point) {
            return !historyOf(point.getName()).equals(ownHistory);
        }
    }

    /** A point, with the topic that the user wants from it and that topic's new name; both may be empty. */
    public record PointDetails(PointSummary point, String topic, String newName) implements View {
        public String verify() {
            return "tidemark backup verify" + option("--point", point.getName());
        }

        public String restoreCluster() {
            return "tidemark backup restore" + option("--point", point.getName());
        }

        public String restoreTopic() {
            return restoreCluster() + option("--topic", topic)
                    + (newName.isEmpty() ? "" : option("--as", newName));
        }

        public boolean hasValidNames() {
            return Topic.isValid(topic) && (newName.isEmpty() || Topic.isValid(newName));
        }

        /** As a word of its own, a value that begins with a hyphen could be taken for an option. */
        private static String option(String name, String value) {
            return " " + name + (value.startsWith("-") ? "=" : " ") + ShellWord.of(value);
        }
    }

    private PointPages() {}

    static void addTo(Routes routes) {
        routes.page("backup-points", PointPages::list);
        routes.page("backup-point", PointPages::details);
    }

    /** Keeps the broker's order within a history, since the times of points depend on clocks. */
    private static PageResult list(Visit visit) throws CommandException {
        BackupCoordinator coordinator = new BackupCoordinator(visit.cluster());
        String own = historyOf(coordinator.status().getNewestPoint());
        boolean isRecent = visit.flag("recent");
        BackupResponse listed = read(visit, coordinator, isRecent ? RECENT_POINTS : MAX_POINTS);
        List<PointSummary> points = listed.getPointsList().reversed().stream()
                .sorted(Comparator.comparing(each -> !historyOf(each.getName()).equals(own))).toList();
        // A link takes the place of the advice to raise the command's limit.
        Predicate<String> isAboutLimit = warning -> isRecent && warning.contains("--limit");
        List<String> notes = Stream
                .concat(listed.getDefectsList().stream().limit(Paged.ROWS),
                        listed.getWarningsList().stream().filter(isAboutLimit.negate()))
                .map(ConsoleText::sanitize).toList();
        Paged<PointSummary> page = Paged.of(visit, points);
        boolean hasMore = listed.getWarningsList().stream().anyMatch(isAboutLimit)
                || (isRecent && page.pages() > 1);
        return new FullPage(MenuItem.BACKUPS, "Restore points", new PointList(page, own, notes, hasMore));
    }

    private static PageResult details(Visit visit) throws CommandException {
        BackupCoordinator coordinator = new BackupCoordinator(visit.cluster());
        for (int limit : List.of(RECENT_POINTS, MAX_POINTS)) {
            for (PointSummary each : read(visit, coordinator, limit).getPointsList()) {
                if (each.getName().equals(visit.text("point")))
                    return new FullPage(MenuItem.BACKUPS, each.getName(),
                            new PointDetails(each, visit.text("topic").strip(), visit.text("as").strip()));
            }
        }
        throw new CommandException(
                "The store lists no restore point '" + visit.text("point") + "'; it may have expired");
    }

    private static BackupResponse read(Visit visit, BackupCoordinator coordinator, int limit)
            throws CommandException {
        BackupRequest.Builder job = BackupRequest.newBuilder()
                .setList(PointListing.newBuilder().setLimit(limit));
        long deadlineMs = visit.clock().monotonicMs() + LIST_TIMEOUT_MS;
        BackupResponse response = coordinator.start(job);
        while (response.hasProgress()) {
            if (visit.clock().monotonicMs() > deadlineMs)
                throw new CommandException("The store has not listed its points within "
                        + Formats.duration(LIST_TIMEOUT_MS) + "; 'tidemark backup list' waits longer");
            response = coordinator.poll(job);
        }
        return response;
    }

    private static String historyOf(String point) {
        return point.substring(0, point.lastIndexOf('-') + 1);
    }
}
