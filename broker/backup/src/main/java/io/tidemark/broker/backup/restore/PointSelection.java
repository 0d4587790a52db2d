package io.tidemark.broker.backup.restore;

import io.tidemark.broker.backup.store.BlockReader;
import io.tidemark.broker.backup.store.HistoryFork;
import io.tidemark.broker.backup.store.PointCatalog;
import io.tidemark.broker.backup.store.PointName;
import io.tidemark.broker.backup.store.RestorePoint;
import io.tidemark.broker.backup.store.SavedTopic;
import io.tidemark.broker.backup.store.TransferWindow;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.QuorumRecovery;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.BackupChanged;
import io.tidemark.common.metadata.record.MirroredTopicChanged;
import io.tidemark.common.status.BackupResponse;
import io.tidemark.common.status.PointSelector;
import io.tidemark.common.status.RestoreArguments;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;

/** Finds the point that an operator means. It refuses if that is ambiguous, or if that point may be an unreadable one. */
public record PointSelection(PointCatalog catalog, ClusterImage image) {
    /** The most points in a list, and the most that are searched for a topic. */
    static final int MAX_POINTS = 2_000;

    /** The most histories whose beginnings a list explains. */
    private static final int MAX_EXPLAINED = 32;

    private static final String SEE_LIST = "'tidemark backup list' shows all points.";

    /** Lists the newest points of each history. */
    public BackupResponse list(int limit, TransferWindow downloads) throws IOException {
        BackupResponse.Builder response = BackupResponse.newBuilder();
        Collection<List<PointName>> histories = catalog.list().values();
        List<PointName> shown = histories.stream()
                .flatMap(all -> all.stream().skip(Math.max(0, all.size() - Math.clamp(limit, 1, MAX_POINTS))))
                .limit(MAX_POINTS).toList();
        for (PointName name : shown)
            downloads.add(0, () -> catalog.findIntact(name),
                    found -> found.map(PointCatalog::summaryOf).ifPresentOrElse(response::addPoints,
                            () -> response.addDefects("The object " + name.objectName()
                                    + " is damaged, or has just expired.")));
        downloads.drain();
        for (String history : shown.stream().map(PointName::history).distinct().limit(MAX_EXPLAINED).toList())
            catalog.forks().originOf(history).filter(HistoryFork::hasParent)
                    .ifPresent(fork -> response
                            .addWarnings("A cluster has begun the history " + history + " after "
                                    + fork.parent() + ", since " + fork.reason() + "."));
        int omitted = histories.stream().mapToInt(List::size).sum() - shown.size();
        if (omitted > 0)
            response.addWarnings("Further points are not shown (" + omitted + "): raise --limit, up to "
                    + MAX_POINTS + ".");
        return response.build();
    }

    /** Selects among the points of this cluster, if it has any. */
    public RestorePoint toVerify(PointSelector selector) throws IOException {
        return select(selector, true);
    }

    RestorePoint toRestore(RestoreArguments arguments) throws IOException {
        PointSelector selector = arguments.getSelector();
        boolean wantsNewest = selector.getPoint().isEmpty() && !selector.hasAtMs();
        Optional<String> begun = begunFrom(arguments).filter(each -> each.startsWith(selector.getHistory()));
        if (wantsNewest && begun.isPresent())
            return catalog.read(PointName.parse(begun.get()));
        RestorePoint point = select(selector, arguments.hasTopic());
        return wantsNewest && arguments.hasTopic() ? lastWith(arguments.getTopic(), point) : point;
    }

    /** Returns the point after one that a selector has selected: never a second writer's, unless its history is named. */
    RestorePoint successorOf(PointName point, PointSelector selector) throws IOException {
        List<OwnHistory> own = OwnHistory.of(catalog, image);
        for (int i = 0; i < own.size(); i++) {
            if (!own.get(i).last().equals(point)
                    || !(selector.getHistory().isEmpty() || own.get(i).isShared()))
                continue;
            if (i > 0 && selector.getHistory().isEmpty())
                return catalog.read(new PointName(own.get(i - 1).last().history(), 1));
            own.get(i).requireOwn(point.next());
        }
        return catalog.read(point.next());
    }

    /** Returns the point of an earlier run of this restore, so that a repetition does not take a newer one. */
    private Optional<String> begunFrom(RestoreArguments arguments) {
        if (!arguments.hasTopic())
            return image.mirrors().byTopicId().values().stream().filter(each -> !each.getRestoredAlone())
                    .map(MirroredTopicChanged::getRestorePoint)
                    .filter(each -> !each.isEmpty()).findFirst();
        return Optional
                .ofNullable(image.topics().topic(RestorePlan.nameHere(arguments, arguments.getTopic())))
                .map(TopicImage::id).filter(image.mirrors()::isBeingRestored)
                .map(id -> image.mirrors().topic(id))
                .map(MirroredTopicChanged::getRestorePoint);
    }

    /** As {@link #toVerify}, but returns nothing if all points are later than the selector's time. */
    Optional<RestorePoint> find(PointSelector selector) throws IOException {
        return find(selector, true);
    }

    private RestorePoint select(PointSelector selector, boolean prefersOwn) throws IOException {
        return find(selector, prefersOwn).orElseThrow(() -> new IOException(
                "No restore point is as old as " + Instant.ofEpochMilli(selector.getAtMs()) + ". "
                        + SEE_LIST));
    }

    private Optional<RestorePoint> find(PointSelector selector, boolean prefersOwn) throws IOException {
        if (!selector.getPoint().isEmpty())
            return Optional.of(catalog.read(PointName.parse(selector.getPoint())));
        List<OwnHistory> own = OwnHistory.of(catalog, image);
        SortedMap<String, List<PointName>> histories = catalog.list();
        boolean isNamed = !selector.getHistory().isEmpty();
        List<String> searched = !isNamed && prefersOwn && !own.isEmpty()
                ? ownHistories(own, histories.keySet())
                : List.of(onlyHistory(selector.getHistory(), histories.keySet()));
        for (String history : searched) {
            List<PointName> points = withUnlisted(histories.getOrDefault(history, List.of()));
            Optional<OwnHistory> written = own.stream()
                    .filter(each -> each.last().history().equals(history) && (!isNamed || each.isShared()))
                    .findFirst();
            Optional<RestorePoint> point = written.isPresent() ? selectOwn(selector, points, written.get())
                    : selectAmong(selector, points);
            if (point.isPresent())
                return point;
            // The point that is meant has expired, and the former history has only older ones.
            if (points.getFirst().number() > 1)
                break;
        }
        return Optional.empty();
    }

    /** Leaves out the points of a second writer, but refuses where the operator may mean one of them. */
    private Optional<RestorePoint> selectOwn(PointSelector selector, List<PointName> points, OwnHistory own)
            throws IOException {
        if (own.isUncertain() || !selector.getHistory().isEmpty()) {
            Optional<RestorePoint> point = selectAmong(selector, points);
            if (point.isPresent())
                own.requireOwn(PointName.of(point.get()));
            return point;
        }
        return selectAmong(selector,
                Stream.concat(points.stream().filter(own::has), Stream.of(own.last())).distinct().toList());
    }

    private Optional<RestorePoint> selectAmong(PointSelector selector, List<PointName> points)
            throws IOException {
        return selector.hasAtMs() ? catalog.lastUpTo(points, selector.getAtMs())
                : Optional.of(catalog.read(points.getLast()));
    }

    private static List<String> ownHistories(List<OwnHistory> own, Set<String> stored) throws IOException {
        List<String> histories = own.stream().map(each -> each.last().history()).takeWhile(stored::contains)
                .toList();
        if (histories.isEmpty())
            throw new IOException("The backup lacks this cluster's history " + own.getFirst().last().history()
                    + ": check backup.url, or choose another one with --history. " + SEE_LIST);
        return histories;
    }

    private String onlyHistory(String wanted, Set<String> stored) throws IOException {
        if (!wanted.isEmpty() && !stored.contains(wanted))
            throw new IOException("The backup has no such history. " + SEE_LIST);
        if (!wanted.isEmpty())
            return wanted;
        if (stored.isEmpty())
            throw new IOException(
                    "The backup has no restore point: check backup.url, or run 'tidemark backup create'.");
        if (stored.size() > 1)
            throw new IOException(
                    "The backup has several histories: choose one of " + String.join(", ", stored)
                            + " with --history. " + SEE_LIST);
        String history = stored.iterator().next();
        for (HistoryFork fork : catalog.forks().branchesOf(history)) {
            if (fork.cause() == HistoryFork.Cause.SECOND_WRITER)
                throw new IOException(
                        "Two clusters have written the history " + history + ", one of them only up to "
                                + fork.parent() + ": choose with --point or --history. " + SEE_LIST);
        }
        return history;
    }

    /** Adds the points after the last listed one that the metadata or the store shows. */
    private List<PointName> withUnlisted(List<PointName> listed) throws IOException {
        List<PointName> points = new ArrayList<>(listed);
        PointName own = PointName.of(image.backup().getNewest());
        if (own.history().equals(points.getLast().history()) && own.number() > points.getLast().number())
            points.add(own);
        while (catalog.has(points.getLast().next()))
            points.add(points.getLast().next());
        return points;
    }

    /** Goes back to the last point before a topic was deleted. */
    private RestorePoint lastWith(String topic, RestorePoint newest) throws IOException {
        BlockReader blocks = new BlockReader(catalog.store(), newest.getHistory());
        RestorePoint point = newest;
        String nearest = "";
        for (List<SavedTopic> topics = blocks.topicsOf(point); topics.stream()
                .noneMatch(each -> each.getName().equals(topic)); topics = blocks.topicsOf(point)) {
            if (nearest.isEmpty())
                nearest = TopicChoice.nearestName(topic, topics);
            PointName previous = PointName.of(point).previous();
            if (newest.getNumber() - previous.number() >= MAX_POINTS || !catalog.has(previous))
                throw new IOException(
                        "No restore point from %s to %s has the topic %s: check the name%s, or use --at or --history."
                                .formatted(PointName.of(point), PointName.of(newest), topic, nearest));
            point = catalog.read(previous);
        }
        return point;
    }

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
}
