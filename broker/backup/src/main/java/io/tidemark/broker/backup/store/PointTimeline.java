package io.tidemark.broker.backup.store;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * One search of a history for the last point up to a time. The numbers give the order, and a point's own time counts only
 * if nothing contradicts it. Otherwise the time at which the store has received the point stands in, or else the point has
 * no date. The search reads samples of a shrinking range, since one wrong time would mislead a bisection. Used by one
 * thread.
 */
final class PointTimeline {
    static final int MAX_READS = 2_000;

    private static final int SAMPLE_POINTS = 32;

    /** Two clocks that differ by less agree. */
    private static final long TOLERANCE_MS = 60_000;

    private final PointCatalog catalog;
    private final String history;
    private final long wantedMs;

    /** Later times are in the future. */
    private final long presentMs;
    private final NavigableSet<Long> numbers = new TreeSet<>();
    private final Map<Long, Long> storedMs;
    private final Set<Long> tried = new HashSet<>();
    private final NavigableMap<Long, Long> claimedMs = new TreeMap<>();

    /** Rises with the number. */
    private final NavigableMap<Long, Long> datedMs = new TreeMap<>();

    /** @param points of one history; at least one */
    PointTimeline(PointCatalog catalog, List<PointName> points, long wantedMs) throws IOException {
        this.catalog = catalog;
        this.wantedMs = wantedMs;
        history = points.getFirst().history();
        points.forEach(each -> numbers.add(each.number()));
        storedMs = catalog.storedTimes(history);
        long nowMs = catalog.wallMs().getAsLong();
        // Whoever asks for a time in the future may have a better clock than this broker.
        presentMs = wantedMs - TOLERANCE_MS > nowMs ? Long.MAX_VALUE : nowMs;
    }

    /** Returns nothing if all points are later. Throws if the one that is meant may be unreadable, or has no date. */
    Optional<RestorePoint> lastUpTo() throws IOException {
        for (List<Long> sample = nextSample(); !sample.isEmpty(); sample = nextSample()) {
            if (tried.size() >= MAX_READS)
                throw undated(sample.getFirst());
            for (long number : sample) {
                tried.add(number);
                catalog.findIntact(nameOf(number))
                        .ifPresent(point -> claimedMs.put(number, point.getTimeMs()));
            }
            date();
        }
        long found = floor();
        requireNoLaterCandidate(found);
        return found == 0 ? Optional.empty() : Optional.of(catalog.read(nameOf(found)));
    }

    /** Returns the number of the last point whose date is early enough, or 0. */
    private long floor() {
        return datedMs.entrySet().stream().filter(each -> each.getValue() <= wantedMs)
                .mapToLong(Map.Entry::getKey).max().orElse(0);
    }

    private List<Long> nextSample() {
        long floor = floor();
        if (floor > 0 && floor < numbers.getLast())
            numbers.add(floor + 1); // the listing may lack it
        Long ceiling = datedMs.higherKey(floor);
        List<Long> unread = numbers.subSet(floor - 1, ceiling == null ? Long.MAX_VALUE : ceiling).stream()
                .filter(each -> !tried.contains(each)).toList();
        List<Long> sample = new ArrayList<>();
        for (int i = 0; i < unread.size(); i += Math.ceilDiv(unread.size(), SAMPLE_POINTS))
            sample.add(unread.get(i));
        return sample;
    }

    private void date() {
        boolean trustsStore = agreesWithStore();
        long latestMs = Long.MIN_VALUE;
        datedMs.clear();
        for (var point : claimedMs.entrySet()) {
            Long stored = trustsStore ? storedMs.get(point.getKey()) : null;
            long timeMs = point.getValue();
            if (timeMs < latestMs || isImplausible(point)
                    || isForced(point, claimedMs.higherEntry(point.getKey()))
                    || (stored != null && timeMs - TOLERANCE_MS > stored)) {
                if (stored == null || stored < latestMs || isInFuture(stored))
                    continue;
                timeMs = stored;
            }
            datedMs.put(point.getKey(), timeMs);
            latestMs = timeMs;
        }
    }

    /** A store that is a copy has the times of the copying, which differ most for the oldest point. */
    private boolean agreesWithStore() {
        return claimedMs.entrySet().stream().filter(each -> !isImplausible(each)).limit(1)
                .anyMatch(oldest -> storedMs.containsKey(oldest.getKey())
                        && Math.abs(storedMs.getOrDefault(oldest.getKey(), 0L)
                                - oldest.getValue()) < TOLERANCE_MS);
    }

    private boolean isImplausible(Map.Entry<Long, Long> point) {
        return isInFuture(point.getValue()) || isForced(claimedMs.lowerEntry(point.getKey()), point);
    }

    private boolean isInFuture(long timeMs) {
        return timeMs - TOLERANCE_MS > presentMs;
    }

    /** Where the clock had gone back, releases up to 1.1.0 gave a point the previous one's time and a millisecond. */
    private static boolean isForced(Map.@Nullable Entry<Long, Long> earlier,
            Map.@Nullable Entry<Long, Long> later) {
        return earlier != null && later != null
                && later.getValue() - earlier.getValue() == later.getKey() - earlier.getKey();
    }

    private void requireNoLaterCandidate(long found) throws IOException {
        Long next = numbers.higher(found);
        if (next != null && found > 0 && !claimedMs.containsKey(next))
            catalog.read(nameOf(next)); // fails with the cause
        if (next != null && !datedMs.containsKey(next) && (found > 0 || claimedMs.containsKey(next)))
            throw undated(next);
        long foundMs = datedMs.getOrDefault(found, Long.MIN_VALUE);
        for (var later : claimedMs.tailMap(found, false).entrySet()) {
            if (!datedMs.containsKey(later.getKey()) && later.getValue() > foundMs
                    && later.getValue() <= wantedMs)
                throw undated(later.getKey());
        }
    }

    private IOException undated(long number) {
        return new IOException("A clock was wrong around the restore point " + nameOf(number)
                + ", so it is not known whether that was made before " + Instant.ofEpochMilli(wantedMs)
                + ": choose a point with --point. 'tidemark backup list' shows them in their order.");
    }

    private PointName nameOf(long number) {
        return new PointName(history, number);
    }
}
