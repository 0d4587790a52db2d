package io.tidemark.controller.lifecycle;

import io.tidemark.controller.call.StallReport;
import io.tidemark.controller.call.StalledDirectory;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a broker's last heartbeat has said about its shards and disks.
 *
 * @param atMs when it arrived, by the monotonic clock
 */
record ReportedCondition(StallReport report, long atMs) {
    /** Another broker is doing better only if the stall is this many times as long as its own recent delays. */
    static final int BETTER_FACTOR = 4;

    /** Returns the stalled directories in which the broker leads partitions. A report has the worst one apart. */
    List<StalledDirectory> directories() {
        StalledDirectory worst = StalledDirectory.newBuilder().setStalledMs(report.getDiskStalledMs())
                .addAllTopics(report.getTopicsList()).build();
        return Stream.concat(Stream.of(worst), report.getOtherDirectoriesList().stream())
                .filter(each -> each.getTopicsCount() > 0).toList();
    }

    boolean isStalled() {
        return report.getStuckMs() > 0 || report.getDiskStalledMs() > 0;
    }

    /**
     * Returns whether this broker has written to its disks in the second half of another one's stall. Without a probe, an
     * idle follower on a hung disk would look healthy.
     */
    boolean hasWorkedDuring(long stalledMs, long untilMs) {
        return !isStalled() && report.hasProbeAgeMs()
                && atMs - report.getProbeAgeMs() >= untilMs - stalledMs / 2;
    }

    boolean isBetterThan(long stalledMs, long untilMs) {
        return hasWorkedDuring(stalledMs, untilMs) && report.getRecentDelayMs() < stalledMs / BETTER_FACTOR;
    }
}
