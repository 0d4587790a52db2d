package io.tidemark.common.admin.health;

import com.google.protobuf.ByteString;
import io.tidemark.common.admin.health.ObservedShareGroup.SharedPartition;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.Wording;
import io.tidemark.common.status.BlockedKeyStatus;
import io.tidemark.common.status.SharePartitionStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Derives findings about a share group. */
public final class ShareGroupDiagnosis {
    /** A key whose first record makes normal progress is reported only with so many behind it. */
    private static final int MANY_RECORDS = 1_000;
    /** The most keys that are reported for a group. */
    private static final int MAX_KEYS = 5;

    private record KeyOfPartition(SharedPartition partition, BlockedKeyStatus key) {}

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
        diagnosis.findFullPartitions();
        diagnosis.findBlockedKeys();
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

    private static SharePartitionStatus status(SharedPartition partition) {
        return Objects.requireNonNullElse(partition.inFlight(), SharePartitionStatus.getDefaultInstance());
    }

    /** Partitions in which so many records wait for an earlier one of their key, or for a retry, that reading stops. */
    private void findFullPartitions() {
        List<SharedPartition> full = partitions(each -> status(each).getFull());
        if (full.isEmpty())
            return;
        long blocked = full.stream().mapToLong(each -> status(each).getBlocked()).sum();
        long backingOff = full.stream().mapToLong(each -> status(each).getBackingOff()).sum();
        PartitionNames names = names(full);
        add("lookAheadFull", Severity.DEGRADED,
                "Group " + group.groupId() + " gets no new records of " + names.counted("partition")
                        + " until earlier ones are decided.",
                "%s records wait for an earlier record of their key and %s for a retry, and the leader tracks no more."
                        .formatted(ConsoleText.number(blocked), ConsoleText.number(backingOff)),
                (blocked >= backingOff
                        ? "Fix or reject the records that block their keys, or spread a hot key."
                        : "Fix the cause of the retries. If as many wait as share.partition.max.backoff.records allows, raise that.")
                        + " A larger memory.budget.sessions.bytes raises the limit of a broker with a small heap.",
                names);
    }

    /** Keys of an ordered group whose first record holds up the later ones. */
    private void findBlockedKeys() {
        group.partitions().stream()
                .flatMap(partition -> status(partition).getBlockedKeysList().stream()
                        .filter(key -> status(partition).getFull() || isStuck(key)
                                || key.getWaiting() >= MANY_RECORDS)
                        .map(key -> new KeyOfPartition(partition, key)))
                .sorted(Comparator.comparingLong(each -> -each.key().getWaiting())).limit(MAX_KEYS)
                .forEachOrdered(each -> addBlockedKey(each.partition(), each.key()));
    }

    private boolean isStuck(BlockedKeyStatus key) {
        Long lockMs = group.lockMs();
        return key.getDeliveries() > 1 || key.getBackingOff()
                || (lockMs != null && key.getWaitedMs() > lockMs / 2);
    }

    private void addBlockedKey(SharedPartition partition, BlockedKeyStatus key) {
        add("keyBlocked", Severity.NOTICE,
                "%s has %s of %s behind offset %d.".formatted(partition.name(),
                        ConsoleText.count(key.getWaiting(), "record"), keyName(key), key.getOffset()),
                "The group is ordered by key. That record has been the first of its key for %s, and was delivered %s."
                        .formatted(Wording.duration(key.getWaitedMs()),
                                ConsoleText.count(key.getDeliveries(), "time"))
                        + (key.hasKey() ? ""
                                : " To see the key, a client needs Read on the topic, and the batch must be intact."),
                isStuck(key)
                        ? "Look for that offset in the logs of the members. A member that rejects it frees the key."
                        : "Records of one key are processed one at a time, so more members do not help: "
                                + "use finer keys.",
                names(List.of(partition)));
    }

    private static String keyName(BlockedKeyStatus key) {
        if (!key.hasKey())
            return "one key";
        ByteString bytes = key.getKey();
        boolean isText = bytes.isValidUtf8() && bytes.toStringUtf8().codePoints().noneMatch(
                each -> Character.isISOControl(each) || ConsoleText.isUnsafe(each));
        return "the key "
                + (isText ? '"' + bytes.toStringUtf8() + '"'
                        : "0x" + HexFormat.of().formatHex(bytes.toByteArray()))
                + (key.getKeyBytes() > bytes.size() ? "... (" + key.getKeyBytes() + " bytes)" : "");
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
