package io.tidemark.common.admin.health;

import io.tidemark.common.admin.health.ObservedShareGroup.SharedPartition;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.Wording;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Derives findings about a share group. */
public final class ShareGroupDiagnosis {
    private final ObservedShareGroup group;
    private final Subject subject;
    private final List<HealthFinding> findings = new ArrayList<>();

    private ShareGroupDiagnosis(ObservedShareGroup group) {
        this.group = group;
        subject = new Subject(Subject.Kind.GROUP, group.groupId());
    }

    /** The findings, the most fundamental first. Whether the partitions have leaders is judged elsewhere. */
    public static List<HealthFinding> of(ObservedShareGroup group) {
        ShareGroupDiagnosis diagnosis = new ShareGroupDiagnosis(group);
        if (group.members() == 0)
            diagnosis.findings
                    .add(GroupDiagnosis.noMembers(group.groupId(), group.lag(), group.unknownLag()));
        else
            diagnosis.findPartitionsWithoutMember();
        diagnosis.findings.addAll(WaitingRecordFindings.of(group));
        diagnosis.findHeldRecords();
        diagnosis.findExpiredReceipts();
        diagnosis.findFailingRecords();
        diagnosis.findUnwrittenLetters();
        diagnosis.findings.addAll(DeadLetterFindings.of(group.givenUp().topics()));
        return List.copyOf(diagnosis.findings);
    }

    private void add(String code, Severity severity, String problem, String cause, String remedy,
            PartitionNames names) {
        findings.add(new HealthFinding(code, severity, subject, null, problem, cause, remedy)
                .affecting(names));
    }

    private List<SharedPartition> partitions(Predicate<SharedPartition> condition) {
        return group.partitions().stream().filter(condition).toList();
    }

    private static PartitionNames names(List<SharedPartition> partitions) {
        return PartitionNames.ofNames(partitions.stream().map(SharedPartition::name).toList());
    }

    private void findPartitionsWithoutMember() {
        // Receivers over HTTP read all partitions of their topic, without an assignment.
        Set<String> overHttp = partitions(SharedPartition::hasHttpReceivers).stream()
                .map(SharedPartition::topic).collect(Collectors.toSet());
        List<SharedPartition> unread = partitions(
                each -> !each.hasMember() && each.lag() > 0 && !overHttp.contains(each.topic()));
        if (unread.isEmpty())
            return;
        PartitionNames names = names(unread);
        add("partitionsWithoutMember", Severity.NOTICE,
                "No member of group " + group.groupId() + " reads " + names.counted("partition") + ", though "
                        + Wording.waiting(unread.stream().mapToLong(SharedPartition::lag).sum()) + ".",
                "Its members subscribe to other topics.",
                "Start a consumer that subscribes to the topic, if the records are still needed.",
                names);
    }

    /** Records that a member has had for half of the time after which they go to another one. */
    private void findHeldRecords() {
        Long lockMs = group.lockMs();
        if (lockMs == null)
            return;
        List<SharedPartition> held = partitions(each -> each.heldMs() > lockMs / 2);
        if (held.isEmpty())
            return;
        PartitionNames names = names(held);
        long longestMs = held.stream().mapToLong(SharedPartition::heldMs).max().orElse(0);
        add("recordsHeld", Severity.DEGRADED,
                "A member has had records of " + names.counted("partition") + " for "
                        + Wording.duration(longestMs) + " and has not acknowledged them.",
                "It processes them for long, or hangs. Unless it renews its locks, others get the records after share.record.lock.duration.ms ("
                        + Wording.duration(lockMs) + ").",
                "Look at the logs and threads of the members; if the work takes that long, raise share.record.lock.duration.ms of the group.",
                names);
    }

    private void findExpiredReceipts() {
        List<SharedPartition> expired = partitions(each -> each.expiredHttpRecords() > 0);
        if (expired.isEmpty())
            return;
        PartitionNames names = names(expired);
        long records = expired.stream().mapToLong(SharedPartition::expiredHttpRecords).sum();
        add("receiptsExpired", Severity.DEGRADED,
                "Receivers over HTTP have let the locks of " + ConsoleText.count(records, "record") + " of "
                        + names.counted("partition") + " expire.",
                "They did not accept, release or reject the records in time, so each has lost one of its deliveries.",
                "Send each receipt to /queues/GROUP/accept; if the work takes long, renew the receipts or lower max_records.",
                names);
    }

    /** Records that are given up if their next delivery, or the present one, fails. */
    private void findFailingRecords() {
        Integer most = group.maxDeliveries();
        if (most == null)
            return;
        int many = Math.max(2, most - 1);
        List<SharedPartition> failing = partitions(each -> each.deliveredOften(many) > 0);
        if (failing.isEmpty())
            return;
        PartitionNames names = names(failing);
        long records = failing.stream().mapToLong(each -> each.deliveredOften(many)).sum();
        add("deliveriesNearLimit", Severity.DEGRADED,
                ConsoleText.count(records, "record") + " of " + names.counted("partition")
                        + (records == 1 ? " was" : " were") + " delivered " + many + " times or more.",
                "Members release them, fail, or keep them for too long. After " + most
                        + " deliveries the group gives a record up"
                        + (group.givenUp().isDropping() ? ", and it is lost to the group." : "."),
                "Look for errors in the logs of the members"
                        + (group.givenUp().isDropping()
                                ? "; without its empty errors.deadletterqueue.topic.name the group keeps what it gives up."
                                : "."),
                names);
    }

    private void findUnwrittenLetters() {
        if (!group.givenUp().obstacle().isEmpty()) {
            add("deadLetterTopicUnusable", Severity.DEGRADED,
                    "Group " + group.groupId()
                            + " cannot write dead letters, so it holds the records that it gives up.",
                    group.givenUp().obstacle(),
                    "Create the topic with errors.deadletterqueue.group.enable=true, or set that config.",
                    PartitionNames.NONE);
            return;
        }
        List<SharedPartition> holding = partitions(each -> !each.letterObstacle().isEmpty());
        if (holding.isEmpty())
            return;
        PartitionNames names = names(holding);
        add("deadLettersHeld", Severity.DEGRADED,
                "Group " + group.groupId() + " cannot write the dead letters of " + names.counted("partition")
                        + ".",
                holding.getFirst().letterObstacle(),
                "The records stay until they are written, and count towards share.partition.max.record.locks.",
                names);
    }
}
