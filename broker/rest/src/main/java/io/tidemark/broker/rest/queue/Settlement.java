package io.tidemark.broker.rest.queue;

import static java.util.concurrent.CompletableFuture.failedFuture;

import io.tidemark.broker.rest.call.RestError;
import io.tidemark.broker.rest.client.Gateway;
import io.tidemark.broker.rest.client.TopicQuery;
import io.tidemark.broker.rest.client.TopicRoute;
import io.tidemark.broker.share.partition.AcknowledgeType;
import io.tidemark.broker.share.partition.ConsumerNote;
import io.tidemark.common.status.Delegation;
import io.tidemark.common.status.NodeStatusApi;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.SettlePart;
import io.tidemark.common.status.SettleRequest;
import io.tidemark.common.status.StatusParts;
import io.tidemark.common.wire.NodeStatusBody;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Takes the receipts of one call to the leaders of their partitions. A repetition cannot decide another delivery, so it retries
 * also what is in doubt. Owned by the event loop until its result is complete.
 */
final class Settlement {
    private final RestError stale = new RestError(409, 40901,
            "The receipt is not valid any more: its lock"
                    + " has expired, the record was settled already, its partition has a new leader, or another user has"
                    + " received it. A renewal also fails if the group forbids it.");

    private final Gateway gateway;
    private final QueueReceivers receivers;
    private final Delegation user;
    private final String group;
    private final AcknowledgeType type;
    private final ConsumerNote note;
    /** The latest error of each receipt that has one. */
    private final Map<Receipt, RestError> errors = new HashMap<>();
    private int lockMs;

    Settlement(Gateway gateway, QueueReceivers receivers, Delegation user, String group,
            AcknowledgeType type, ConsumerNote note) {
        this.gateway = gateway;
        this.receivers = receivers;
        this.user = user;
        this.group = group;
        this.type = type;
        this.note = note;
    }

    /** Returns why a receipt has failed; null if it has had its effect. */
    @Nullable
    RestError errorOf(Receipt receipt) {
        return errors.get(receipt);
    }

    /** Returns for how long the renewed locks hold. */
    int lockMs() {
        return lockMs;
    }

    /** Completes once each receipt has its result, and does not fail. Safe on any thread. */
    CompletableFuture<Void> run(List<Receipt> receipts) {
        return gateway
                .onLoop(() -> forEach(receipts.stream().distinct(), Receipt::topicId, this::settleTopic));
    }

    private static <K> CompletableFuture<Void> forEach(Stream<Receipt> receipts, Function<Receipt, K> key,
            BiFunction<K, List<Receipt>, CompletableFuture<Void>> action) {
        return CompletableFuture.allOf(receipts.collect(Collectors.groupingBy(key)).entrySet().stream()
                .map(each -> action.apply(each.getKey(), each.getValue()))
                .toArray(CompletableFuture<?>[]::new));
    }

    private CompletableFuture<Void> settleTopic(Uuid topicId, List<Receipt> receipts) {
        List<Receipt> pending = new ArrayList<>(receipts);
        return gateway.retrying(TopicQuery.byId(user, topicId), route -> attempt(route, pending))
                .exceptionally(failure -> {
                    RestError error = RestError.of(failure);
                    pending.forEach(each -> errors.put(each,
                            error.code() == TopicRoute.UNKNOWN_TOPIC ? stale : error));
                    return null;
                });
    }

    /** Removes the receipts that have their final result, and fails if some remain. */
    private CompletableFuture<Void> attempt(TopicRoute route, List<Receipt> pending) {
        return forEach(pending.stream(), each -> leaderOf(route, each),
                (leader, receipts) -> send(route, leader, receipts)).thenRun(() -> {
                    pending.removeIf(each -> !errors.containsKey(each) || !errors.get(each).isTemporary());
                    if (!pending.isEmpty())
                        throw Objects.requireNonNull(errors.get(pending.getFirst()));
                });
    }

    /** Returns -1 for a partition without a leader, and for one that this node does not know yet. */
    private static int leaderOf(TopicRoute route, Receipt receipt) {
        return receipt.partition() < route.partitions().size()
                ? route.partition(receipt.partition()).leaderId() : -1;
    }

    private CompletableFuture<Void> send(TopicRoute route, int leader, List<Receipt> receipts) {
        CompletableFuture<NodeStatusBody> response = leader < 0
                ? failedFuture(RestError.unavailable("The record's partition has no leader."))
                : gateway.call(user, leader, NodeStatusApi.VERSION, request(route, receipts),
                        NodeStatusBody.class);
        return response.thenAccept(body -> onResponse(route, leader, receipts, new StatusParts(body.parts())))
                .exceptionally(failure -> {
                    RestError error = RestError.of(failure);
                    receipts.forEach(each -> errors.put(each, error));
                    return null;
                });
    }

    private NodeStatusBody request(TopicRoute route, List<Receipt> receipts) {
        SettleRequest.Builder request = SettleRequest.newBuilder().setGroup(group).setTopic(route.name())
                .setTopicIdHigh(route.id().getMostSignificantBits())
                .setTopicIdLow(route.id().getLeastSignificantBits()).setAcknowledgeType(type.name())
                .setReason(note.reason());
        note.delayMs().ifPresent(request::setDelayMs);
        receipts.forEach(each -> request.addRecordsBuilder().setPartition(each.partition())
                .setOffset(each.offset()).setLockId(each.lockId()));
        return new NodeStatusBody(List.of(NodeStatusRequest.newBuilder().setSettle(request).build()));
    }

    private void onResponse(TopicRoute route, int leader, List<Receipt> receipts, StatusParts response) {
        if (!response.node().getMissingRight().isEmpty())
            throw RestError.forbidden(response.node().getMissingRight());
        SettlePart part = response.get(SettlePart.class);
        if (part.getSettleErrorsCount() != receipts.size())
            throw RestError.inDoubt("Broker " + leader + " has not answered for each receipt.");
        lockMs = part.getRenewedLockMs();
        receivers.onSettled(user, group, route.name());
        for (int i = 0; i < receipts.size(); i++) {
            Errors error = Errors.forCode((short) part.getSettleErrors(i));
            if (error == Errors.NONE)
                errors.remove(receipts.get(i));
            else
                errors.put(receipts.get(i),
                        error == Errors.INVALID_RECORD_STATE ? stale : RestError.of(error, null));
        }
    }
}
