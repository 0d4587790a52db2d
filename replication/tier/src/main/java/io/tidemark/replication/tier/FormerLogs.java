package io.tidemark.replication.tier;

import static io.tidemark.replication.tier.ObjectNames.FORMER;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * A snapshot on hardware without ids cannot be told from its stopped broker after a reboot, and a trial on it may delete
 * records that the original still needs. So a leader whose disks were mounted anew first stores the manifest that it has
 * found as a <em>former log</em>. No leader deletes its segments before the time in its name, and an original that finds
 * a copy in its place reads from it.
 *
 * @param objects the names of the former logs of a folder that have not expired, and of the objects that they list
 * @param untilMs when the first of them expires
 */
public record FormerLogs(Set<String> objects, long untilMs) {
    static final FormerLogs NONE = new FormerLogs(Set.of(), Long.MAX_VALUE);

    /** Reads those of a listing that have not expired. Blocks. */
    static FormerLogs in(PartitionFolder listing, long nowMs) throws IOException {
        List<String> names = listing.named(FORMER).stream().filter(each -> untilMs(each) > nowMs).toList();
        return new FormerLogs(listing.listedBy(names),
                names.stream().mapToLong(FormerLogs::untilMs).min().orElse(Long.MAX_VALUE));
    }

    /** Returns when the last former log of a listing expires; 0 if it has none. */
    public static long lastUntilMs(PartitionFolder listing) {
        return listing.named(FORMER).stream().mapToLong(FormerLogs::untilMs).max().orElse(0);
    }

    static String name(int leaderEpoch, long untilMs) {
        return ObjectNames.numbered(FORMER, leaderEpoch, TimeUnit.MILLISECONDS.toSeconds(untilMs));
    }

    private static long untilMs(String name) {
        return TimeUnit.SECONDS.toMillis(ObjectNames.numberOf(name));
    }

    /** Returns whether a listing has one that expires at this time: one is enough for all of a broker's epochs. */
    static boolean isIn(PartitionFolder listing, long untilMs) {
        return listing.named(FORMER).stream()
                .anyMatch(each -> untilMs(each) == untilMs(name(0, untilMs)));
    }

    /** Adds one that was just stored. */
    FormerLogs with(String name, RemoteLog log) {
        Set<String> all = new HashSet<>(objects);
        all.add(name);
        log.segments().forEach(each -> all.addAll(ObjectNames.objectsOf(each)));
        return new FormerLogs(all, Math.min(untilMs, untilMs(name)));
    }

    /**
     * Returns the longest log that ends where a local log starts, among the former logs of a listing and its present one.
     * Blocks.
     */
    static Optional<RemoteLog> longestBefore(long localStartOffset, PartitionFolder listing,
            RemoteLog present)
            throws IOException {
        List<RemoteLog> logs = new ArrayList<>();
        for (String each : listing.named(FORMER))
            logs.add(Manifest.read(listing.store(), listing.folder() + each));
        logs.add(present);
        return logs.stream().map(each -> each.before(localStartOffset))
                .filter(each -> each.endOffset() == localStartOffset)
                .min(Comparator.comparingLong(RemoteLog::startOffset));
    }
}
