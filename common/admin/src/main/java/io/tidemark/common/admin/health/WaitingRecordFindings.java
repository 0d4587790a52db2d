package io.tidemark.common.admin.health;

import com.google.protobuf.ByteString;
import io.tidemark.common.admin.health.ObservedShareGroup.SharedPartition;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.Wording;
import io.tidemark.common.status.BlockedKeyStatus;
import io.tidemark.common.status.SharePartitionStatus;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Reports the records of a share group that wait for an earlier record of their key, or for a retry. */
final class WaitingRecordFindings {
    /** A key whose first record makes normal progress is reported only with so many behind it. */
    private static final int MANY_RECORDS = 1_000;

    /** The most keys that are reported for a group. */
    private static final int MAX_KEYS = 5;

    private record KeyOfPartition(SharedPartition partition, BlockedKeyStatus key) {}

    private final ObservedShareGroup group;

    private WaitingRecordFindings(ObservedShareGroup group) {
        this.group = group;
    }

    static List<HealthFinding> of(ObservedShareGroup group) {
        WaitingRecordFindings findings = new WaitingRecordFindings(group);
        return Stream.concat(findings.fullPartitions(), findings.blockedKeys()).toList();
    }

    private static SharePartitionStatus status(SharedPartition partition) {
        return Objects.requireNonNullElse(partition.inFlight(), SharePartitionStatus.getDefaultInstance());
    }

    private Stream<HealthFinding> fullPartitions() {
        List<SharedPartition> full = group.partitions().stream().filter(each -> status(each).getFull())
                .toList();
        if (full.isEmpty())
            return Stream.empty();
        long blocked = full.stream().mapToLong(each -> status(each).getBlocked()).sum();
        long backingOff = full.stream().mapToLong(each -> status(each).getBackingOff()).sum();
        PartitionNames names = PartitionNames.ofNames(full.stream().map(SharedPartition::name).toList());
        return Stream.of(new HealthFinding("lookAheadFull", Severity.DEGRADED, subject(), null,
                "Group " + group.groupId() + " gets no new records of " + names.counted("partition")
                        + " until earlier ones are decided.",
                "%s records wait for an earlier record of their key and %s for a retry, and the leader tracks no more."
                        .formatted(ConsoleText.number(blocked), ConsoleText.number(backingOff)),
                (blocked >= backingOff
                        ? "Fix or reject the records that block their keys, or spread a hot key."
                        : "Fix the cause of the retries. If as many wait as share.partition.max.backoff.records allows, raise that.")
                        + " A larger memory.budget.sessions.bytes raises the limit of a broker with a small heap.")
                .affecting(names));
    }

    private Stream<HealthFinding> blockedKeys() {
        return group.partitions().stream()
                .flatMap(partition -> status(partition).getBlockedKeysList().stream()
                        .filter(key -> status(partition).getFull() || isStuck(key)
                                || key.getWaiting() >= MANY_RECORDS)
                        .map(key -> new KeyOfPartition(partition, key)))
                .sorted(Comparator.comparingLong(each -> -each.key().getWaiting())).limit(MAX_KEYS)
                .map(each -> blockedKey(each.partition(), each.key()));
    }

    private boolean isStuck(BlockedKeyStatus key) {
        Long lockMs = group.lockMs();
        return key.getDeliveries() > 1 || key.getBackingOff()
                || (lockMs != null && key.getWaitedMs() > lockMs / 2);
    }

    private HealthFinding blockedKey(SharedPartition partition, BlockedKeyStatus key) {
        return new HealthFinding("keyBlocked", Severity.NOTICE, subject(), null,
                "%s has %s of %s behind offset %d.".formatted(partition.name(),
                        ConsoleText.count(key.getWaiting(), "record"), name(key), key.getOffset()),
                "The group is ordered by key. That record has been the first of its key for %s, and was delivered %s."
                        .formatted(Wording.duration(key.getWaitedMs()),
                                ConsoleText.count(key.getDeliveries(), "time"))
                        + (key.hasKey() ? ""
                                : " To see the key, a client needs Read on the topic, and the batch must be intact."),
                isStuck(key)
                        ? "Look for that offset in the logs of the members. A member that rejects it frees the key."
                        : "Records of one key are processed one at a time, so more members do not help: use finer keys.")
                .affecting(PartitionNames.ofNames(List.of(partition.name())));
    }

    private static String name(BlockedKeyStatus key) {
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

    private Subject subject() {
        return new Subject(Subject.Kind.GROUP, group.groupId());
    }
}
