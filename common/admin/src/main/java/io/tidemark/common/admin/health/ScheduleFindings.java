package io.tidemark.common.admin.health;

import io.tidemark.common.admin.schedules.ScheduleTopics;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.Wording;
import io.tidemark.common.status.HeldTargetStatus;
import io.tidemark.common.status.SchedulerStatus;
import io.tidemark.common.status.SchedulesPart;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reports schedules that are due and not delivered. What an application or an operator can cause is a notice, so that it
 * holds up no rolling restart.
 */
final class ScheduleFindings {
    /** Longer than a failover of a target. */
    static final long HELD_MS = 15_000;
    /** Longer than a failover after which the former leader's transaction has to time out. */
    static final long OVERDUE_MS = 45_000;

    private ScheduleFindings() {}

    static List<HealthFinding> of(ObservedCluster cluster) {
        return of(cluster, _ -> true, _ -> true);
    }

    /** Returns the findings about the partitions that were read, as sources or as targets. */
    static List<HealthFinding> ofPartitions(ObservedCluster cluster) {
        Set<String> partitions = cluster.partitions().stream().map(ObservedPartition::name)
                .collect(Collectors.toSet());
        Set<String> topics = cluster.partitions().stream().map(ObservedPartition::topic)
                .collect(Collectors.toSet());
        return of(cluster, each -> partitions.contains(nameOf(each)),
                each -> partitions.contains(each.getSource() + "-" + each.getSourcePartition())
                        || (each.getTargetPartition() < 0 ? topics.contains(each.getTarget())
                                : partitions.contains(each.getTarget() + "-" + each.getTargetPartition())));
    }

    private static List<HealthFinding> of(ObservedCluster cluster, Predicate<SchedulerStatus> isWanted,
            Predicate<HeldTargetStatus> isWantedTarget) {
        List<SchedulesPart> reports = cluster.nodes().stream().filter(each -> !each.isFenced())
                .map(each -> each.part(SchedulesPart.class)).toList();
        List<HealthFinding> findings = new ArrayList<>();
        for (List<SchedulerStatus> ofTopic : grouped(
                reports.stream().flatMap(each -> each.getSchedulersList().stream()).filter(isWanted),
                SchedulerStatus::getTopic)) {
            grouped(ofTopic.stream().filter(ScheduleFindings::isFailing),
                    each -> each.getUnreadable() ? "read" : "write")
                    .forEach(each -> findings.add(failing(each)));
            List<SchedulerStatus> late = ofTopic.stream().filter(each -> !isFailing(each) && isLate(each))
                    .toList();
            if (!late.isEmpty())
                findings.add(
                        late.stream().anyMatch(SchedulerStatus::getPaused) ? paused(late) : overdue(late));
        }
        grouped(reports.stream().flatMap(each -> each.getHeldTargetsList().stream()).filter(isWantedTarget)
                .filter(each -> each.getOverdueMs() >= HELD_MS),
                each -> each.getSource() + " " + each.getTarget())
                .forEach(each -> findings.add(held(each)));
        return findings;
    }

    private static <T> Collection<List<T>> grouped(Stream<T> items, Function<T, String> key) {
        return items.collect(Collectors.groupingBy(key, TreeMap::new, Collectors.toList())).values();
    }

    /** A scheduler that cannot read its log does not know what is due. */
    private static boolean isFailing(SchedulerStatus scheduler) {
        return scheduler.getUnreadable()
                || (!scheduler.getProblem().isEmpty() && !scheduler.getPaused() && isLate(scheduler));
    }

    private static boolean isLate(SchedulerStatus scheduler) {
        return scheduler.getPaused() ? scheduler.getOverdueMs() > 0 : scheduler.getOverdueMs() >= OVERDUE_MS;
    }

    private static HealthFinding failing(List<SchedulerStatus> schedulers) {
        SchedulerStatus first = schedulers.getFirst();
        return finding("schedulerFailing", Severity.DEGRADED, schedulers,
                "The schedules of " + names(schedulers).counted("partition") + " are not delivered.",
                first.getProblem(),
                first.getUnreadable()
                        ? "Check the leader's disk, and run 'tidemark scrub' to repair the log from another replica."
                        : "A delivery needs this partition, __transaction_state, and the brokers' right to write: 'tidemark cluster status' shows what is unavailable. The schedules stay pending until then.");
    }

    private static HealthFinding paused(List<SchedulerStatus> schedulers) {
        String topic = schedulers.getFirst().getTopic();
        return finding("schedulesPaused", Severity.NOTICE, schedulers, lateness(schedulers),
                "The topic has scheduler.pause, as after a restore or the promotion of a mirror.",
                "Check them with 'tidemark schedules list %s', and resume with '%s'.".formatted(topic,
                        ScheduleTopics.resumeCommand(topic)));
    }

    private static HealthFinding overdue(List<SchedulerStatus> schedulers) {
        return finding("schedulesOverdue", Severity.NOTICE, schedulers, lateness(schedulers),
                "More are due than the leaders have delivered so far, or an open transaction has written their keys.",
                "'tidemark schedules list %s' shows which. A backlog ends by itself; 'tidemark transactions list --open-for 1m' finds a transaction."
                        .formatted(schedulers.getFirst().getTopic()));
    }

    private static String lateness(List<SchedulerStatus> schedulers) {
        return "Schedules of %s have been due for up to %s.".formatted(names(schedulers).counted("partition"),
                Wording.duration(
                        schedulers.stream().mapToLong(SchedulerStatus::getOverdueMs).max().orElseThrow()));
    }

    private static HealthFinding finding(String code, Severity severity, List<SchedulerStatus> schedulers,
            String problem, String cause, String remedy) {
        return new HealthFinding(code, severity,
                new Subject(Subject.Kind.TOPIC, schedulers.getFirst().getTopic()), null,
                problem, cause, remedy).affecting(names(schedulers));
    }

    private static HealthFinding held(List<HeldTargetStatus> targets) {
        HeldTargetStatus longest = Collections.max(targets,
                Comparator.comparingLong(HeldTargetStatus::getOverdueMs));
        long count = targets.stream().mapToLong(HeldTargetStatus::getCount).sum();
        boolean hasTarget = !longest.getTarget().isEmpty();
        return new HealthFinding("schedulesHeld", Severity.NOTICE,
                new Subject(Subject.Kind.TOPIC, longest.getSource()), longest.getOverdueMs(),
                "%s of %s cannot be delivered%s, and %s been due for up to %s.".formatted(
                        ConsoleText.count(count, "schedule"), longest.getSource(),
                        hasTarget ? " to " + longest.getTarget() : "", count == 1 ? "has" : "have",
                        Wording.duration(longest.getOverdueMs())),
                longest.getReason(),
                (hasTarget
                        ? "Held schedules are delivered once their target accepts them and their writer may write to it. To give them up, find"
                        : "Find")
                        + " them with 'tidemark schedules list %s', and use 'tidemark schedules cancel'."
                                .formatted(longest.getSource()));
    }

    private static PartitionNames names(List<SchedulerStatus> schedulers) {
        return PartitionNames
                .ofNames(schedulers.stream().sorted(Comparator.comparingInt(SchedulerStatus::getPartition))
                        .map(ScheduleFindings::nameOf).toList());
    }

    private static String nameOf(SchedulerStatus scheduler) {
        return scheduler.getTopic() + "-" + scheduler.getPartition();
    }
}
