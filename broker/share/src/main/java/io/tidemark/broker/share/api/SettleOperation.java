package io.tidemark.broker.share.api;

import io.tidemark.broker.api.FanOut;
import io.tidemark.broker.operation.NodeOperation;
import io.tidemark.broker.operation.OperationAudit;
import io.tidemark.broker.operation.OperationCall;
import io.tidemark.broker.operation.OperationRule;
import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.partition.AcknowledgeType;
import io.tidemark.broker.share.partition.ConsumerNote;
import io.tidemark.broker.share.partition.SharePartitions;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.status.LockedRecord;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.SettlePart;
import io.tidemark.common.status.SettleRequest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** Acknowledges records of a {@link DetachedFetch}, each with a result of its own. Thread-safe. */
record SettleOperation(SharePartitions partitions) {
    private record LockOfPartition(int partition, long lockId) {
        static LockOfPartition of(LockedRecord record) {
            return new LockOfPartition(record.getPartition(), record.getLockId());
        }
    }

    NodeOperation<SettleRequest> operation() {
        return new NodeOperation<>(NodeStatusRequest::hasSettle, NodeStatusRequest::getSettle,
                OperationRule.requiring((request, _) -> List.of(
                        new AccessRight(AclOperation.READ, ResourceType.GROUP, request.getGroup()),
                        new AccessRight(AclOperation.READ, ResourceType.TOPIC, request.getTopic()))),
                OperationAudit.none(), this::settle);
    }

    private void settle(OperationCall<SettleRequest> call) {
        SettleRequest request = call.arguments();
        KafkaPrincipal principal = call.connection().principal();
        Map<LockOfPartition, SortedSet<Long>> offsets = new HashMap<>();
        for (LockedRecord each : request.getRecordsList())
            offsets.computeIfAbsent(LockOfPartition.of(each), _ -> new TreeSet<>()).add(each.getOffset());
        List<LockOfPartition> locks = List.copyOf(offsets.keySet());
        FanOut.<LockOfPartition, LongFunction<Errors>>run(locks,
                (lock, done) -> settle(request, lock.partition(),
                        DetachedFetch.owner(principal, lock.lockId()),
                        Objects.requireNonNull(offsets.get(lock)), done),
                results -> call.complete(toPart(request, locks, results)));
    }

    private void settle(SettleRequest request, int partition, long owner, SortedSet<Long> offsets,
            Consumer<LongFunction<Errors>> done) {
        SharePartitionId id = new SharePartitionId(request.getGroup(),
                new Uuid(request.getTopicIdHigh(), request.getTopicIdLow()), partition);
        TopicIdPartition found = partitions.find(id);
        AcknowledgeType type = Stream.of(AcknowledgeType.values())
                .filter(each -> each.name().equals(request.getAcknowledgeType())).findFirst().orElse(null);
        ConsumerNote note = new ConsumerNote(
                request.hasDelayMs() ? OptionalInt.of(request.getDelayMs()) : OptionalInt.empty(),
                request.getReason());
        if (type == null || (!note.equals(ConsumerNote.NONE)
                && note.problem(partitions.longestDelayMs(request.getGroup())).isPresent()))
            done.accept(_ -> Errors.INVALID_REQUEST);
        // The rights were checked for the name.
        else if (found == null || !found.topic().equals(request.getTopic()))
            done.accept(_ -> Errors.UNKNOWN_TOPIC_OR_PARTITION);
        else if (partitions.isHandedOver(found))
            done.accept(_ -> Errors.NOT_LEADER_OR_FOLLOWER);
        else
            partitions.dispatch(found,
                    on -> on.acknowledgeDetached(request.getGroup(), owner, found, type, note, offsets, done),
                    () -> done.accept(_ -> Errors.REQUEST_TIMED_OUT));
    }

    private SettlePart.Builder toPart(SettleRequest request, List<LockOfPartition> locks,
            List<LongFunction<Errors>> results) {
        Map<LockOfPartition, LongFunction<Errors>> byLock = new HashMap<>();
        for (int i = 0; i < locks.size(); i++)
            byLock.put(locks.get(i), results.get(i));
        SettlePart.Builder part = SettlePart.newBuilder()
                .setRenewedLockMs(partitions.lockMs(request.getGroup()));
        for (LockedRecord each : request.getRecordsList())
            part.addSettleErrors(
                    Objects.requireNonNull(byLock.get(LockOfPartition.of(each))).apply(each.getOffset())
                            .code());
        return part;
    }
}
