package io.tidemark.broker.backup.point;

import io.tidemark.broker.backup.store.HistoryFork;
import io.tidemark.broker.backup.store.PointCatalog;
import io.tidemark.broker.backup.store.PointName;
import io.tidemark.broker.backup.store.RestorePoint;
import io.tidemark.common.metadata.record.PointIdentity;
import io.tidemark.common.port.Clock;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * How old the points of this cluster's history are at least, by the monotonic clock: a point is no younger than the moment
 * at which this process has first seen it. Only the points from before the process depend on wall clocks, and a gap between
 * their times counts only if it is a usual one. Any thread may observe points; one thread asks for old ones.
 */
final class PointAges {
    static final int MAX_SIGHTINGS = 4_096;

    /** The next call reads further points. */
    private static final int MAX_READS = 10_000;

    /** A point that is further in the future has no usable time. */
    private static final long TOLERANCE_MS = 60_000;

    /** @param madeByMs by the monotonic clock */
    private record Sighting(long madeByMs, long timeMs) {}

    /** @param claimedAgeMs its age by the wall clock when it was seen */
    private record NewestPoint(PointIdentity point, long seenMs, long claimedAgeMs,
            NavigableMap<Long, Sighting> history) {}

    private final Clock clock;
    private final long usualGapMs;
    private final AtomicReference<@Nullable NewestPoint> newest = new AtomicReference<>();

    PointAges(Clock clock, long intervalMs) {
        this.clock = clock;
        usualGapMs = 2 * Math.min(intervalMs, Long.MAX_VALUE / 2);
    }

    /** Notes the newest point of the metadata, and returns its age. */
    long observe(PointIdentity point) {
        NewestPoint known = see(point);
        long elapsedMs = clock.monotonicMs() - known.seenMs();
        // The wall clock may only lower the age: it may have been ahead when the point was seen.
        return Math.clamp(clock.agreedMs() - known.point().getTimeMs(), elapsedMs,
                elapsedMs + Math.max(0, known.claimedAgeMs()));
    }

    /** Whether the newest point was in the future when it was seen, so that it may have any age. */
    boolean isUndated(PointIdentity point) {
        return see(point).claimedAgeMs() < -TOLERANCE_MS;
    }

    private NewestPoint see(PointIdentity point) {
        return Objects.requireNonNull(newest.updateAndGet(known -> {
            boolean continues = known != null && known.point().getHistory().equals(point.getHistory());
            if (known != null && continues && known.point().getNumber() >= point.getNumber())
                return known;
            NewestPoint seen = new NewestPoint(point, clock.monotonicMs(),
                    clock.agreedMs() - point.getTimeMs(),
                    known != null && continues ? known.history() : new ConcurrentSkipListMap<>());
            long ageMs = known == null ? counted(seen.claimedAgeMs(), 0) : 0;
            add(seen.history(), point.getNumber(), new Sighting(seen.seenMs() - ageMs, point.getTimeMs()));
            return seen;
        }));
    }

    /** A gap that is much longer than the interval and the gap before it may be a jump of the clock. */
    private long counted(long gapMs, long earlierGapMs) {
        return gapMs > 0 && (gapMs <= usualGapMs || gapMs / 2 <= earlierGapMs) ? gapMs : 0;
    }

    private static void add(NavigableMap<Long, Sighting> history, long number, Sighting sighting) {
        history.putIfAbsent(number, sighting);
        if (history.size() <= MAX_SIGHTINGS)
            return;
        long keptMs = history.firstEntry().getValue().madeByMs();
        long stepMs = (history.lastEntry().getValue().madeByMs() - keptMs) / (MAX_SIGHTINGS / 2);
        for (var each : history.subMap(history.firstKey(), false, history.lastKey(), false).entrySet()) {
            if (each.getValue().madeByMs() - keptMs <= stepMs)
                history.remove(each.getKey());
            else
                keptMs = each.getValue().madeByMs();
        }
    }

    /** Returns the number of the last point that is known to have an age, or 0. Blocks. */
    long lastAsOldAs(long ageMs, PointIdentity newestPoint, PointCatalog catalog) throws IOException {
        NavigableMap<Long, Sighting> history = see(newestPoint).history();
        long nowMs = clock.monotonicMs();
        PointName name = new PointName(newestPoint.getHistory(), history.firstKey());
        Sighting oldest = history.firstEntry().getValue();
        Optional<Long> previousMs = nowMs - oldest.madeByMs() < ageMs ? timeOf(name.previous(), catalog)
                : Optional.empty();
        for (int reads = 0; previousMs.isPresent() && nowMs - oldest.madeByMs() < ageMs
                && reads < MAX_READS; reads++) {
            name = name.previous();
            long timeMs = previousMs.get();
            previousMs = timeOf(name.previous(), catalog);
            oldest = new Sighting(
                    oldest.madeByMs() - counted(oldest.timeMs() - timeMs, timeMs - previousMs.orElse(timeMs)),
                    timeMs);
            add(history, name.number(), oldest);
        }
        return history.entrySet().stream().filter(each -> nowMs - each.getValue().madeByMs() >= ageMs)
                .mapToLong(Map.Entry::getKey).max().orElse(0);
    }

    /**
     * Returns the number of the last point before which other clusters need none. A cluster that has had to leave this
     * history may be the original, so its retention applies to the points that it had made. Blocks.
     */
    long lastUnclaimed(List<HistoryFork> branches, PointIdentity newestPoint, PointCatalog catalog)
            throws IOException {
        long last = Long.MAX_VALUE;
        for (HistoryFork fork : branches.stream().filter(HistoryFork::claimsParent).toList()) {
            long expired = fork.retentionMs() < 0 ? 0 : lastAsOldAs(fork.retentionMs(), newestPoint, catalog);
            // Its last point here has been its newest one until the fork.
            boolean isClaimed = expired <= fork.parentNumber()
                    || clock.agreedMs() - fork.timeMs() < fork.retentionMs();
            if (isClaimed && catalog.has(fork.parent()))
                last = Math.min(last, Math.min(expired, fork.parentNumber()));
        }
        return last;
    }

    /** Returns nothing if the point is gone. A damaged one gets a time from which no gap counts. */
    private static Optional<Long> timeOf(PointName name, PointCatalog catalog) throws IOException {
        if (name.number() < 1)
            return Optional.empty();
        Optional<Long> timeMs = catalog.findIntact(name).map(RestorePoint::getTimeMs);
        return timeMs.isPresent() || !catalog.has(name) ? timeMs : Optional.of(Long.MAX_VALUE / 2);
    }
}
