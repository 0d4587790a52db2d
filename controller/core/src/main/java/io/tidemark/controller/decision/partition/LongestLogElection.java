package io.tidemark.controller.decision.partition;

import static io.tidemark.controller.decision.ReportedLogEnds.MAX_WAIT_MS;

import io.tidemark.common.id.Era;
import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.controller.call.EpochEnd;
import io.tidemark.controller.call.LogEnd;
import io.tidemark.controller.decision.ReportedLogEnds;
import io.tidemark.controller.decision.ReportedLogEnds.Election;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the leader of a partition whose replicas may all have lost their last records: the last known leader, or the
 * replica with the longest log among those that continue its log. A log that has diverged from it is never chosen,
 * whatever its length, since the last known leader may have committed other records at the same offsets.
 *
 * <p>The logs are also compared before an eligible replica leads after a power failure. Its disk shows that it has all
 * committed records, but an older snapshot of that disk shows the same.
 */
record LongestLogElection(ClusterImage image, ReplicaEligibility eligibility, ReportedLogEnds reports,
        Election election) {
    /** How long a broker that is down is awaited, once the log of an eligible replica can be compared with another. */
    static final long ABSENT_WAIT_MS = 5_000;

    private static final int NO_LEADER = PartitionImage.NO_LEADER;
    private static final Comparator<LogEnd> BY_LENGTH = Comparator.comparingInt(LongestLogElection::lastEpoch)
            .thenComparingLong(LogEnd::getEndOffset);

    /**
     * Returns the leader, or {@link PartitionImage#NO_LEADER} to wait for other replicas.
     *
     * @param last the last known leader, which may lead
     * @param mayWait whether the partition may stay without a leader for a while
     */
    int leader(PartitionImage was, BrokerIds replicas, int last, boolean mayWait) {
        LogEnd own = endOf(last);
        if (replicas.size() == 1)
            return last;
        if (own == null)
            return mayWait && isRegistered(last) && reports.await(election, MAX_WAIT_MS) ? NO_LEADER : last;
        int longest = longest(was, replicas, last, own);
        LogEnd best = reportOf(longest);
        boolean mayImprove = replicas.stream().anyMatch(id -> mayBeLonger(was, id, own, best));
        return mayImprove && mayWait && reports.await(election, MAX_WAIT_MS) ? NO_LEADER : longest;
    }

    /** Returns those of the eligible replicas that may lead without a comparison of the logs. */
    BrokerIds trusted(BrokerIds elr) {
        BrokerIds trusted = elr;
        for (int id : elr.toArray()) {
            BrokerImage broker = image.brokers().broker(id);
            if (broker != null && reports.mayBeOutdated(broker))
                trusted = trusted.minus(id);
        }
        return trusted;
    }

    /**
     * Returns the leader where no {@linkplain #trusted trusted} replica may lead, or {@link PartitionImage#NO_LEADER}
     * to wait for other replicas: the eligible replica with the most complete log, or another that has more.
     *
     * @param first the eligible replica that leads unless the reports show a better one
     * @param mayWait whether the partition may stay without a leader for a while
     */
    int afterPowerFailure(PartitionImage was, BrokerIds replicas, BrokerIds elr, int first, boolean mayWait) {
        List<Integer> expected = replicas.stream().filter(id -> !was.isLost(id) && isRegistered(id)).boxed()
                .toList();
        if (expected.size() <= 1)
            return first;
        List<Integer> running = expected.stream().filter(id -> eligibility.mayLead(was, id)).toList();
        List<Integer> reported = running.stream().filter(id -> endOf(id) != null).toList();
        boolean isComparable = reported.size() > 1 && reported.size() == running.size();
        if (mayWait && reported.size() < expected.size()
                && reports.await(election, isComparable ? ABSENT_WAIT_MS : MAX_WAIT_MS))
            return NO_LEADER;
        List<Integer> eligible = reported.stream().filter(elr::contains).toList();
        if (eligible.isEmpty())
            return first;
        List<LogEnd> best = mostComplete(eligible.stream().map(this::reportOf).toList());
        int leader = best.contains(endOf(first)) ? first
                : eligible.stream().filter(id -> best.contains(endOf(id))).findFirst().orElseThrow();
        return reported.stream()
                .filter(id -> !elr.contains(id) && surpasses(was, reportOf(id), reportOf(leader)))
                .max(Comparator.comparing(this::reportOf, BY_LENGTH)).orElse(leader);
    }

    /**
     * Returns whether the log of a replica that is not eligible may lead in place of an eligible one: it continues that
     * one, or has committed records beyond its end. It must not bring back what was removed on purpose while it was
     * away: deleted records, or those of an earlier era, which a mirror may have discarded.
     */
    private static boolean surpasses(PartitionImage was, LogEnd log, LogEnd eligible) {
        return BY_LENGTH.compare(log, eligible) > 0
                && (continues(log, eligible) || log.getHighWatermark() > eligible.getEndOffset())
                && log.getStartOffset() >= eligible.getStartOffset()
                && Era.of(lastEpoch(log)) == Era.of(was.leaderEpoch());
    }

    /**
     * Returns the first leader after a recovery of the quorum, or {@link PartitionImage#NO_LEADER}. Any replica may be
     * the only one with the last records, so the wait for their reports has no limit.
     *
     * @param isForced whether an operator gives up the replicas that may not lead now
     */
    int afterRecovery(PartitionImage was, BrokerIds replicas, boolean isForced) {
        int[] awaited = replicas.stream().filter(id -> isForced ? eligibility.mayLead(was, id)
                : !was.isLost(id) || image.brokers().broker(id) != null).toArray();
        List<LogEnd> logs = IntStream.of(awaited).mapToObj(this::endOf).filter(Objects::nonNull).toList();
        if (logs.size() < awaited.length) {
            reports.awaitAll(election);
            return NO_LEADER;
        }
        // The recovery has not seen such a log. A leader of this epoch could not append to it, or would truncate it.
        if (logs.stream().anyMatch(each -> lastEpoch(each) >= was.leaderEpoch()))
            return NO_LEADER;
        if (!isForced && replicas.stream().allMatch(id -> was.isLost(id)))
            return NO_LEADER;
        List<LogEnd> best = mostComplete(logs);
        return IntStream.of(awaited).filter(id -> best.contains(endOf(id)) && eligibility.mayLead(was, id))
                .findFirst().orElse(NO_LEADER);
    }

    /**
     * Returns the logs that may lead when the last leader is unknown, which all end alike; at least one unless there is
     * none. The log with the latest leader epoch, and then the longest, has all that was committed, with one exception:
     * a leader may write a few records and fail, and its successor may commit other, older records at those offsets
     * without writing any itself. The high watermarks show that case.
     */
    private static List<LogEnd> mostComplete(List<LogEnd> logs) {
        List<LogEnd> candidates = logs.stream()
                .filter(log -> logs.stream().noneMatch(other -> isSuperseded(log, other))).toList();
        return candidates.stream().filter(log -> candidates.stream()
                .allMatch(other -> BY_LENGTH.compare(log, other) >= 0)).toList();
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

    /** Returns the candidate of an unclean election, or a replica that has reported all its records and more. */
    int candidateOrLonger(PartitionImage was, BrokerIds replicas, int candidate) {
        LogEnd own = endOf(candidate);
        return own == null ? candidate : longest(was, replicas, candidate, own);
    }

    /** Returns the replica with the longest log among those that may lead now. */
    private int longest(PartitionImage was, BrokerIds replicas, int last, LogEnd own) {
        int found = last;
        LogEnd best = own;
        for (int id : replicas.toArray()) {
            LogEnd end = endOf(id);
            if (end != null && !was.isLost(id) && eligibility.mayLead(was, id) && continues(end, own)
                    && BY_LENGTH.compare(end, best) > 0) {
                found = id;
                best = end;
            }
        }
        return found;
    }

    /** Returns whether a replica has not reported yet, or has a longer log and may not lead yet. */
    private boolean mayBeLonger(PartitionImage was, int id, LogEnd own, LogEnd best) {
        if (was.isLost(id))
            return false;
        LogEnd end = endOf(id);
        return end == null ? isRegistered(id) : continues(end, own) && BY_LENGTH.compare(end, best) > 0;
    }

    /** Returns whether a log has all records of another, and more: equal epochs and offsets imply equal records. */
    private static boolean continues(LogEnd log, LogEnd other) {
        if (log.getEndOffset() <= other.getEndOffset())
            return false;
        for (EpochEnd each : log.getEpochsList()) {
            if (each.getLeaderEpoch() == lastEpoch(other))
                return each.getEndOffset() >= other.getEndOffset();
        }
        return other.getEndOffset() == 0;
    }

    private static int lastEpoch(LogEnd log) {
        return log.getEpochsCount() == 0 ? -1 : log.getEpochs(0).getLeaderEpoch();
    }

    private @Nullable LogEnd endOf(int id) {
        BrokerImage broker = image.brokers().broker(id);
        return broker == null ? null : reports.of(election, broker);
    }

    private LogEnd reportOf(int id) {
        return Objects.requireNonNull(endOf(id));
    }

    private boolean isRegistered(int id) {
        return image.brokers().broker(id) != null;
    }
}
