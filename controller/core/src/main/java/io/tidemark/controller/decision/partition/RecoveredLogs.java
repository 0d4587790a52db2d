package io.tidemark.controller.decision.partition;

import io.tidemark.controller.call.LogEnd;
import java.util.List;
import java.util.OptionalLong;

/**
 * Compares the logs of a partition whose last leader is unknown. The log with the latest leader epoch, and then the
 * longest, has all that was committed, with one exception: a leader may write a few records and fail, and its successor
 * may commit other, older records at those offsets without writing any itself. The high watermarks show that case.
 */
final class RecoveredLogs {
    private RecoveredLogs() {}

    /** Returns the logs that may lead, which all end alike; at least one unless there is none. */
    static List<LogEnd> mostComplete(List<LogEnd> logs) {
        List<LogEnd> candidates = logs.stream()
                .filter(log -> logs.stream().noneMatch(other -> isSuperseded(log, other))).toList();
        return candidates.stream().filter(log -> candidates.stream()
                .allMatch(other -> LongestLogElection.BY_LENGTH.compare(log, other) >= 0)).toList();
    }

    /** Whether the other log has committed records that this one lacks, and not the other way round. */
    private static boolean isSuperseded(LogEnd log, LogEnd other) {
        // Retention has emptied the other log, and deletes only what is committed.
        if (other.getEpochsCount() == 0)
            return other.getEndOffset() > log.getEndOffset();
        return commonEnd(log, other).stream()
                .anyMatch(end -> other.getHighWatermark() > end && log.getHighWatermark() <= end);
    }

    /** Returns the offset up to which two logs are equal; empty if their reports share no leader epoch. */
    private static OptionalLong commonEnd(LogEnd log, LogEnd other) {
        return log.getEpochsList().stream()
                .flatMapToLong(own -> other.getEpochsList().stream()
                        .filter(each -> each.getLeaderEpoch() == own.getLeaderEpoch())
                        .mapToLong(each -> Math.min(each.getEndOffset(), own.getEndOffset())))
                .max();
    }
}
