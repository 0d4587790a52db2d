package io.tidemark.broker.scheduler;

import com.google.protobuf.ByteString;
import io.tidemark.broker.access.Authorization;
import io.tidemark.broker.api.AuditDraft;
import io.tidemark.broker.api.RequestedPartitions;
import io.tidemark.broker.net.ClientConnection;
import io.tidemark.broker.operation.NodeOperation;
import io.tidemark.broker.operation.OperationAudit;
import io.tidemark.broker.operation.OperationCall;
import io.tidemark.broker.operation.OperationRule;
import io.tidemark.broker.operation.VisibleStatus;
import io.tidemark.broker.peer.AwaitedResponse;
import io.tidemark.broker.replica.ReplicaHost;
import io.tidemark.broker.scheduler.HeldTargets.HeldTarget;
import io.tidemark.broker.scheduler.ScheduleLookup.FoundRecord;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.audit.AuditEntry.Kind;
import io.tidemark.common.audit.AuditResource;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.port.Shard;
import io.tidemark.common.status.HeldTargetStatus;
import io.tidemark.common.status.ListedSchedule;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.ScheduleListing;
import io.tidemark.common.status.SchedulerStatus;
import io.tidemark.common.status.SchedulesPart;
import io.tidemark.common.status.SchedulesRequest;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;

/** Describes the schedulers of this broker, and lists their schedules. Safe on any thread. */
final class ScheduleStatuses {
    static final int MAX_LISTED = 1_000;
    /** The most schedulers, and the most held targets, in the status of the cluster. */
    static final int MAX_DESCRIBED = 200;
    private static final int MAX_LISTINGS = 8;
    private static final int LISTING_TIMEOUT_MS = 20_000;
    private static final Duration AUDIT_PERIOD = Duration.ofMinutes(1);

    private final HostedSchedulers schedulers;
    private final ReplicaHost replicas;
    private final Authorization authorization;
    private final AtomicInteger listings = new AtomicInteger();

    ScheduleStatuses(HostedSchedulers schedulers, ReplicaHost replicas, Authorization authorization) {
        this.schedulers = schedulers;
        this.replicas = replicas;
        this.authorization = authorization;
    }

    List<NodeOperation<?>> operations() {
        OperationRule<SchedulesRequest> rule = OperationRule.<SchedulesRequest>requiring(
                (request, _) -> Stream
                        .concat(Stream.of(request.getTopic()), request.getCountedTargetsList().stream())
                        .map(each -> onTopic(AclOperation.DESCRIBE, each)).toList())
                .showing(SchedulesPart.class, ScheduleStatuses::withoutHiddenTargets);
        return List.of(NodeOperation.ofCluster(this::describe),
                new NodeOperation<>(NodeStatusRequest::hasSchedules, NodeStatusRequest::getSchedules, rule,
                        OperationAudit.oncePer(AUDIT_PERIOD, "ListSchedules",
                                request -> AuditDraft.of(Kind.READ, AuditResource.topic(request.getTopic()),
                                        "reads topic " + request.getTopic())),
                        this::list));
    }

    // ---- rights

    private static AccessRight onTopic(AclOperation operation, String topic) {
        return new AccessRight(operation, ResourceType.TOPIC, topic);
    }

    /** A record without a target, which is malformed, is shown to those who could read it anyway. */
    private static boolean maySee(Predicate<AccessRight> has, String source, String target) {
        return target.isEmpty() ? has.test(onTopic(AclOperation.READ, source))
                : has.test(onTopic(AclOperation.WRITE, target))
                        || has.test(onTopic(AclOperation.READ, target));
    }

    private static SchedulesPart withoutHiddenTargets(VisibleStatus visible, SchedulesPart part) {
        ScheduleListing listing = part.getScheduleListing();
        List<ListedSchedule> shown = listing.getSchedulesList().stream()
                .filter(each -> maySee(visible.client()::has, listing.getStatus().getTopic(),
                        each.getTarget()))
                .toList();
        if (shown.size() == listing.getSchedulesCount())
            return part;
        return part.toBuilder().setScheduleListing(listing.toBuilder().clearSchedules().addAllSchedules(shown)
                .setStatus(listing.getStatus().toBuilder().setHidesSchedules(true))).build();
    }

    /** Selects a client's schedules on the shard, so that those of others do not use up its limit. */
    private Predicate<PendingSchedule> visibleTo(ClientConnection client, String source) {
        Map<String, Boolean> byTarget = new HashMap<>();
        Predicate<AccessRight> has = right -> authorization.isAllowed(client.principal(),
                client.remoteAddress(),
                right);
        return each -> byTarget.computeIfAbsent(Objects.requireNonNullElse(each.target, ""),
                target -> maySee(has, source, target));
    }

    // ---- the status of the cluster

    private void describe(OperationCall<Boolean> call) {
        replicas.collect(on -> schedulers.on(on.shard()).stream().map(ScheduleStatuses::describe).toList(),
                described -> call.complete(SchedulesPart.newBuilder()
                        .addAllSchedulers(described.stream().map(each -> each.getSchedulers(0))
                                .sorted(Comparator
                                        .comparing((SchedulerStatus each) -> each.getProblem().isEmpty())
                                        .thenComparingLong(each -> -each.getOverdueMs()))
                                .limit(MAX_DESCRIBED).toList())
                        .addAllHeldTargets(largest(
                                described.stream().flatMap(each -> each.getHeldTargetsList().stream())))));
    }

    private static SchedulesPart describe(PartitionScheduler scheduler) {
        TopicIdPartition id = scheduler.parts().id();
        long nowMs = scheduler.parts().context().clock().agreedMs();
        return SchedulesPart.newBuilder().addSchedulers(scheduler.status())
                .addAllHeldTargets(largest(scheduler.parts().held().all().stream()
                        .filter(each -> each.reason() != null && each.size() > 0)
                        .map(each -> HeldTargetStatus.newBuilder().setSource(id.topic())
                                .setSourcePartition(id.partition()).setTarget(each.target().topic())
                                .setTargetPartition(each.target().partition()).setCount(each.size())
                                .setOverdueMs(Math.max(0, nowMs - each.firstDueMs()))
                                .setReason(Objects.requireNonNull(each.reason())).build())))
                .build();
    }

    private static List<HeldTargetStatus> largest(Stream<HeldTargetStatus> targets) {
        return targets.sorted(Comparator.comparingLong(each -> -each.getCount())).limit(MAX_DESCRIBED)
                .toList();
    }

    // ---- listing

    /** Runs one listing of a connection at a time, which bounds the responses that it does not read. */
    private void list(OperationCall<SchedulesRequest> call) {
        Shard ofConnection = call.connection().shard();
        Consumer<ScheduleListing> respond = call.connection().hold(call,
                listing -> call.complete(SchedulesPart.newBuilder().setScheduleListing(listing)));
        AwaitedResponse<ScheduleListing> response = new AwaitedResponse<>(ofConnection, LISTING_TIMEOUT_MS,
                listing -> {
                    listings.decrementAndGet();
                    respond.accept(listing == null ? refusal(Errors.REQUEST_TIMED_OUT) : listing);
                });
        SchedulesRequest request = call.arguments();
        TopicImage topic = schedulers.context().images().get().topics().topic(request.getTopic());
        TopicIdPartition id = RequestedPartitions.find(topic, request.getPartition());
        if (listings.incrementAndGet() > MAX_LISTINGS)
            response.arrived(refusal(Errors.COORDINATOR_LOAD_IN_PROGRESS));
        else if (id == null)
            response.arrived(refusal(Errors.UNKNOWN_TOPIC_OR_PARTITION));
        else if (authorization.plugin().isEmpty())
            list(id, request, visibleTo(call.connection(), request.getTopic()), response::arrived);
        else // A plug-in cannot be asked on the shard, so the rule chooses among as many as possible.
            list(id, request.toBuilder().setLimit(request.getLimit() > 0 ? MAX_LISTED : 0).build(), _ -> true,
                    response::arrived);
    }

    private void list(TopicIdPartition id, SchedulesRequest request, Predicate<PendingSchedule> isVisible,
            Consumer<ScheduleListing> callback) {
        Shard shard = replicas.of(id.topicPartition()).shard();
        shard.dispatch(() -> {
            PartitionScheduler scheduler = schedulers.find(shard, id);
            if (scheduler == null)
                callback.accept(refusal(Errors.NOT_LEADER_OR_FOLLOWER));
            else if (!scheduler.parts().replay().isLoaded())
                callback.accept(refusal(Errors.COORDINATOR_LOAD_IN_PROGRESS));
            else // So that a client finds what it has just written.
                scheduler.parts().replay().whenReplayed(
                        scheduler.parts().replica().log().highWatermark(),
                        () -> list(scheduler, select(scheduler.parts(), request, isVisible),
                                listing -> callback.accept(withCounts(listing, scheduler.parts(), request))));
        }, () -> callback.accept(refusal(Errors.REQUEST_TIMED_OUT)));
    }

    private static void list(PartitionScheduler scheduler, List<PendingSchedule> wanted,
            Consumer<ScheduleListing> callback) {
        SchedulerParts parts = scheduler.parts();
        new ScheduleLookup<>(parts.log(), wanted, Long.MAX_VALUE, ScheduleStatuses::listed, records -> {
            ScheduleListing.Builder listing = ScheduleListing.newBuilder().setStatus(scheduler.status());
            Map<ScheduleQueue, String> reasons = reasons(parts.held());
            for (PendingSchedule each : wanted) {
                if (each.isPending() && records.get(each.offset) instanceof FoundRecord<ListedSchedule> found)
                    listing.addSchedules(found.content().toBuilder().setDueMs(each.dueMs)
                            .setHeldBecause(
                                    parts.index().isLocked(each)
                                            ? "It is being delivered, or an open transaction has written its key."
                                            : reasons.getOrDefault(each.queue, "")));
            }
            callback.accept(listing.build());
        }).readNext();
    }

    private static List<PendingSchedule> select(SchedulerParts parts, SchedulesRequest request,
            Predicate<PendingSchedule> isVisible) {
        if (!request.hasKey())
            return ScheduleQueue.earliest(queues(parts).toList(),
                    Math.clamp(request.getLimit(), 0, MAX_LISTED), isVisible);
        PendingSchedule found = parts.index().get(ScheduleId.of(request.getKey().asReadOnlyByteBuffer()));
        return found == null ? List.of() : List.of(found);
    }

    private static Stream<ScheduleQueue> queues(SchedulerParts parts) {
        return Stream.concat(parts.index().queues(), parts.held().all().stream().flatMap(HeldTarget::queues));
    }

    /** Counting visits every pending schedule, which only the rare deletion of a topic asks for. */
    private static ScheduleListing withCounts(ScheduleListing listing, SchedulerParts parts,
            SchedulesRequest request) {
        if (request.getCountedTargetsCount() == 0)
            return listing;
        Map<String, Long> counts = queues(parts).flatMap(ScheduleQueue::stream).collect(
                Collectors.groupingBy(each -> Objects.requireNonNullElse(each.target, ""),
                        Collectors.counting()));
        return listing.toBuilder().addAllPendingByTarget(
                request.getCountedTargetsList().stream().map(each -> counts.getOrDefault(each, 0L)).toList())
                .build();
    }

    private static Map<ScheduleQueue, String> reasons(HeldTargets held) {
        Map<ScheduleQueue, String> reasons = new HashMap<>();
        for (HeldTarget target : held.all())
            target.queues()
                    .forEach(each -> reasons.put(each, Objects.requireNonNullElse(target.reason(), "")));
        return reasons;
    }

    private static ListedSchedule listed(ScheduleRecord record) {
        ListedSchedule.Builder listed = ListedSchedule.newBuilder().setOffset(record.offset())
                .setKey(ByteString.copyFrom(record.key().duplicate(),
                        Math.min(record.key().remaining(), Schedule.MAX_KEY_BYTES)))
                .setValueBytes(record.value() == null ? 0 : record.value().remaining());
        try {
            Schedule schedule = Schedule.of(record);
            return listed.setTarget(schedule.topic()).setTargetPartition(schedule.partition()).build();
        } catch (Schedule.MalformedSchedule e) {
            return listed.setTargetPartition(Schedule.BY_KEY).build();
        }
    }

    private static ScheduleListing refusal(Errors error) {
        return ScheduleListing.newBuilder().setErrorCode(error.code()).build();
    }
}
