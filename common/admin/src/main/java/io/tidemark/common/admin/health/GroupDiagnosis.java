package io.tidemark.common.admin.health;

import io.tidemark.common.admin.health.ObservedGroup.OpenTransaction;
import io.tidemark.common.admin.health.ObservedGroup.Progress;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.ShellWord;
import io.tidemark.common.admin.text.Wording;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Derives findings about the members and offsets of a group whose members commit offsets. */
public final class GroupDiagnosis {
    /** Transactions are open for moments all the time; only longer ones hold readers up noticeably. */
    static final long LONG_TRANSACTION_MS = 10_000;

    private final ObservedGroup group;
    private final Subject subject;

    private GroupDiagnosis(ObservedGroup group) {
        this.group = group;
        this.subject = new Subject(Subject.Kind.GROUP, group.groupId());
    }

    /** The findings, the most fundamental first. Whether the partitions have leaders is judged elsewhere. */
    public static List<HealthFinding> of(ObservedGroup group) {
        GroupDiagnosis diagnosis = new GroupDiagnosis(group);
        List<HealthFinding> findings = new ArrayList<>();
        if (group.members() == 0)
            findings.add(noMembers(group.groupId(), group.lag(), group.unknownLag()));
        else if (group.isRebalancing())
            findings.add(diagnosis.rebalancing());
        else
            findings.addAll(diagnosis.stuckMembers());
        findings.addAll(diagnosis.openTransactions());
        findings.addAll(diagnosis.deletedOffsets());
        return findings.size() <= ClusterDiagnosis.MAX_FINDINGS ? findings
                : findings.subList(0, ClusterDiagnosis.MAX_FINDINGS);
    }

    private HealthFinding finding(String code, Severity severity, @Nullable Long sinceMs, String problem,
            String cause, String remedy) {
        return new HealthFinding(code, severity, subject, sinceMs, problem, cause, remedy);
    }

    /** @param lag the number of records that the group has not read */
    static HealthFinding noMembers(String groupId, long lag, String unknownLag) {
        String known = lag > 0 ? Wording.waiting(lag) + "."
                : unknownLag.isEmpty() ? "It has read everything." : "";
        return new HealthFinding("groupWithoutMembers", lag > 0 ? Severity.DEGRADED : Severity.NOTICE,
                new Subject(Subject.Kind.GROUP, groupId), null,
                "Group " + groupId + " has no active members.",
                (known + unknownLag).strip(),
                "Start its consumers; if they run, look for errors in their logs, and compare their group.id.");
    }

    private HealthFinding rebalancing() {
        return finding("groupRebalancing", Severity.DEGRADED, group.watchedMs(),
                "Group " + group.groupId() + " has been rebalancing for at least "
                        + Wording.duration(group.watchedMs()) + ".",
                "A rebalance waits for all members; one that is processing records joins only at its next poll, or is removed after its max.poll.interval.ms.",
                "Look for members that process for long, or that start again and again; 'tidemark groups describe "
                        + ShellWord.of(group.groupId()) + "' lists them.");
    }

    /** The members that hold partitions with unread records and have committed nothing. */
    private List<HealthFinding> stuckMembers() {
        Map<String, List<Progress>> stuck = new LinkedHashMap<>();
        for (Progress each : group.partitions()) {
            if (each.member() != null && !each.hasMoved() && isWaitingForNothing(each))
                stuck.computeIfAbsent(each.member(), _ -> new ArrayList<>()).add(each);
        }
        return stuck.entrySet().stream().map(each -> stuckMember(each.getKey(), each.getValue())).toList();
    }

    /** Whether there are records to read, and no open transaction in front of them. */
    private static boolean isWaitingForNothing(Progress partition) {
        Long next = partition.committed() == null ? partition.start() : partition.committed();
        Long end = partition.end();
        if (next == null || end == null || next >= end)
            return false;
        OpenTransaction transaction = partition.transaction();
        return transaction == null || next < transaction.firstOffset();
    }

    private HealthFinding stuckMember(String member, List<Progress> partitions) {
        PartitionNames names = PartitionNames.ofNames(partitions.stream().map(Progress::name).toList());
        return finding("memberWithoutProgress", Severity.DEGRADED, group.watchedMs(),
                "Member %s holds %s and has committed nothing for at least %s, though %s.".formatted(
                        member,
                        names.counted("partition"), Wording.duration(group.watchedMs()),
                        ObservedGroup.waiting(partitions)),
                "It processes a long batch, commits rarely, or hangs.",
                "Look at its log and its threads; when it is restarted, others take its partitions.")
                .affecting(names);
    }

    private List<HealthFinding> openTransactions() {
        return group.partitions().stream().filter(GroupDiagnosis::isHeldUp)
                .map(each -> openTransaction(each, Objects.requireNonNull(each.transaction()))).toList();
    }

    /** Whether readers of committed records wait for a transaction that has been open for long. */
    private static boolean isHeldUp(Progress partition) {
        OpenTransaction transaction = partition.transaction();
        return transaction != null
                && (transaction.openMs() == null || transaction.openMs() >= LONG_TRANSACTION_MS)
                && partition.end() != null && partition.end() > transaction.firstOffset();
    }

    private HealthFinding openTransaction(Progress partition, OpenTransaction transaction) {
        String producer = "producer " + transaction.producerId()
                + (transaction.transactionalId().isEmpty() ? ""
                        : " (transactional id '" + transaction.transactionalId() + "')");
        return finding("openTransaction", Severity.DEGRADED, transaction.openMs(),
                "Readers with isolation.level=read_committed wait at offset %d of %s.".formatted(
                        transaction.firstOffset(), partition.name()),
                Wording.sentence(producer) + " has an open transaction there"
                        + (transaction.openMs() == null ? ""
                                : ", since " + Wording.duration(transaction.openMs()) + " ago")
                        + ".",
                "End or repair that producer: its transaction is aborted after its transaction.timeout.ms, or at once when a producer with the same transactional id starts. 'tidemark transactions abort' ends it, too.")
                .affecting(PartitionNames.ofNames(List.of(partition.name())));
    }

    /** Partitions whose log begins behind the committed offset, so that records are gone which the group has not read. */
    private List<HealthFinding> deletedOffsets() {
        List<Progress> behind = group.partitions().stream()
                .filter(each -> each.committed() != null && each.start() != null
                        && each.committed() < each.start())
                .toList();
        if (behind.isEmpty())
            return List.of();
        PartitionNames names = PartitionNames.ofNames(behind.stream().map(Progress::name).toList());
        long gone = behind.stream()
                .mapToLong(each -> Objects.requireNonNull(each.start())
                        - Objects.requireNonNull(each.committed()))
                .sum();
        return List.of(finding("offsetsDeleted", Severity.DEGRADED, null,
                "The next offsets of group " + group.groupId() + " in " + names.counted("partition")
                        + " are no longer in the log.",
                "Retention, or a deletion of records, removed " + ConsoleText.count(gone, "record")
                        + " before the group read them.",
                "Its consumers go on by their auto.offset.reset; raise retention.ms or retention.bytes of the topic, or read faster.")
                .affecting(names));
    }
}
