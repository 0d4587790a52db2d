package io.tidemark.common.admin.health;

import io.tidemark.common.admin.text.Wording;
import io.tidemark.common.status.SlowDisk;
import io.tidemark.common.status.SlowDisksPart;
import io.tidemark.common.status.StallVerdict;
import io.tidemark.common.status.StallVerdict.Reason;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicPartition;

/** Puts into words why the active controller leaves leaders on a stalled broker, or moves them. It applies no rules. */
final class StallFindings {
    /** What the partitions of one finding have in common. */
    private record StallOutcome(int broker, Reason reason, boolean isShardStuck, long untilMs,
            long movedAfterSeconds) {}

    private StallFindings() {}

    /** The findings about the partitions that were read. */
    static List<HealthFinding> of(ObservedCluster cluster, PartitionDiagnosis diagnosis) {
        Map<TopicPartition, Map<Integer, StallVerdict>> newest = newestVerdicts(cluster);
        Map<StallOutcome, List<ObservedPartition>> partitions = new LinkedHashMap<>();
        Map<StallOutcome, Long> stalledMs = new HashMap<>();
        for (ObservedPartition each : cluster.partitions()) {
            Map<Integer, StallVerdict> verdicts = newest
                    .get(new TopicPartition(each.topic(), each.partition()));
            for (StallVerdict verdict : verdicts == null ? ofLoneLeader(each, diagnosis)
                    : verdicts.values()) {
                StallOutcome outcome = new StallOutcome(verdict.getBrokerId(), verdict.getReason(),
                        verdict.getStuckShard(), verdict.getUntilMs(),
                        verdict.getReason() == Reason.MOVED
                                ? TimeUnit.MILLISECONDS.toSeconds(verdict.getStalledMs()) : 0);
                partitions.computeIfAbsent(outcome, _ -> new ArrayList<>()).add(each);
                stalledMs.merge(outcome, verdict.getStalledMs(), Math::max);
            }
        }
        return partitions.entrySet().stream().map(each -> describe(each.getKey(),
                stalledMs.getOrDefault(each.getKey(), 0L), PartitionNames.of(each.getValue()))).toList();
    }

    /** A broker does not report to the controller a partition on a stalled disk that has no possible successor. */
    private static List<StallVerdict> ofLoneLeader(ObservedPartition partition,
            PartitionDiagnosis diagnosis) {
        SlowDisk disk = partition.isr().size() == 1 ? diagnosis.stalledDisk(partition, partition.leader())
                : null;
        return disk == null ? List.of()
                : List.of(StallVerdict.newBuilder().setBrokerId(partition.leader())
                        .setReason(Reason.ONLY_IN_SYNC_REPLICA).setStalledMs(disk.getDurationMs()).build());
    }

    /** The nodes have asked the controller at slightly different times. */
    private static Map<TopicPartition, Map<Integer, StallVerdict>> newestVerdicts(ObservedCluster cluster) {
        Map<TopicPartition, Map<Integer, StallVerdict>> newest = new HashMap<>();
        for (ObservedNode node : cluster.nodes()) {
            for (StallVerdict verdict : node.part(SlowDisksPart.class).getStallVerdictsList())
                verdict.getPartitionsList().forEach(each -> newest
                        .computeIfAbsent(new TopicPartition(verdict.getTopic(), each), _ -> new HashMap<>())
                        .merge(verdict.getBrokerId(), verdict, StallFindings::later));
        }
        return newest;
    }

    private static StallVerdict later(StallVerdict one, StallVerdict other) {
        boolean isLater = one.getStalledMs() == other.getStalledMs() ? other.getReason() == Reason.MOVED
                : other.getStalledMs() > one.getStalledMs();
        return isLater ? other : one;
    }

    private static HealthFinding describe(StallOutcome outcome, long stalledMs, PartitionNames names) {
        Reason reason = outcome.reason();
        String stall = outcome.isShardStuck() ? "one of its shards %s been stuck"
                : "its disk %s been stalled";
        boolean moves = reason == Reason.MOVED || reason == Reason.MOVING;
        String problem = (reason == Reason.MOVED
                ? "The leadership of %s was moved from broker %d when %s for %s."
                : moves ? "The leadership of %s is being moved from broker %d, since %s for %s."
                        : "The leadership of %s stays on broker %d, although %s for %s.")
                .formatted(names.counted("partition"), outcome.broker(),
                        stall.formatted(reason == Reason.MOVED ? "had" : "has"), seconds(stalledMs));
        return new HealthFinding(moves ? "stalledLeaderMoved" : "stalledLeaderStays",
                moves || reason == Reason.TOLERATED ? Severity.NOTICE : Severity.DEGRADED,
                Subject.broker(outcome.broker()), reason == Reason.MOVED ? null : (Long) stalledMs, problem,
                cause(outcome), remedy(outcome)).about(List.of(outcome.broker())).affecting(names);
    }

    private static String cause(StallOutcome outcome) {
        String until = seconds(outcome.untilMs());
        return switch (outcome.reason()) {
            case TOLERATED ->
                "The stall is not yet longer than the session and the allowance, which is " + until
                        + " now.";
            case DELAYED ->
                "The topic's leader.failover.delay.ms is not over until the stall has lasted " + until
                        + ".";
            case ONLY_IN_SYNC_REPLICA -> "No other replica is in sync.";
            case NO_WORKING_REPLICA ->
                "No other in-sync replica has passed a probe of its disks during the stall.";
            case OTHERS_SLOW -> "The other in-sync replicas have been slow too, so a move would not help.";
            case TOO_FEW_REPLICAS ->
                "Too few replicas work for min.insync.replicas. Once the stall has lasted "
                        + until + " it moves anyway, so that consumers can read.";
            case MOVING, MOVED -> "Another in-sync replica has passed a probe and is doing better.";
            case REASON_UNSPECIFIED, UNRECOGNIZED -> "";
        };
    }

    private static String remedy(StallOutcome outcome) {
        return switch (outcome.reason()) {
            case DELAYED ->
                "To move it sooner, lower that setting. A move loses what was written with acks 0 or 1 "
                        + "and is not yet replicated.";
            case NO_WORKING_REPLICA, OTHERS_SLOW, TOO_FEW_REPLICAS ->
                "Check the disks and the load of the other replicas' brokers too.";
            case ONLY_IN_SYNC_REPLICA ->
                "Clients have to wait until broker " + outcome.broker() + " recovers.";
            case TOLERATED, MOVING, MOVED, REASON_UNSPECIFIED, UNRECOGNIZED -> "";
        };
    }

    /** Tenths matter here, since the limits are a second or two. */
    private static String seconds(long ms) {
        return ms >= TimeUnit.MINUTES.toMillis(1) ? Wording.duration(ms)
                : String.format(Locale.ROOT, "%.1f s", ms / 1_000.0);
    }
}
