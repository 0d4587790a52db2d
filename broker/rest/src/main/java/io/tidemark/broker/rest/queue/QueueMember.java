package io.tidemark.broker.rest.queue;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.tidemark.broker.peer.FailureStreak;
import io.tidemark.broker.peer.RetryPolicy;
import io.tidemark.broker.rest.call.RestError;
import io.tidemark.broker.rest.client.Gateway;
import io.tidemark.common.port.Shard;
import io.tidemark.common.status.Delegation;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.jspecify.annotations.Nullable;

/**
 * This node as a member of a share group, for all of its receivers of one topic. So the group exists, does not count as
 * abandoned, and cannot be reset meanwhile.
 *
 * <p>It subscribes only until the coordinator has stored the state of the topic's partitions. A member that stayed subscribed
 * would take partitions away from the group's native consumers, and its receivers read all partitions anyway.
 *
 * <p>Owned by the event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // The callbacks handle failures.
final class QueueMember {
    private static final int IDLE_MS = 60_000;
    /** The first member of a cluster waits until two internal topics are created. */
    private static final int JOIN_TIMEOUT_MS = 20_000;
    private static final int MAX_HEARTBEAT_INTERVAL_MS = 5_000;
    private static final short FIND_COORDINATOR_VERSION = 3;
    private static final short HEARTBEAT_VERSION = 1;
    private static final int JOINING = 0;
    private static final int LEAVING = -1;
    private static final int UNKNOWN = -1;

    private final Gateway gateway;
    private final String group;
    private final String topic;
    private final String id;
    private final Consumer<QueueMember> whenEnded;
    private final CompletableFuture<QueueMember> joined = new CompletableFuture<>();
    private final FailureStreak failures = new FailureStreak();
    /** The latest user whose rights a broker has confirmed, or else the one who has asked first. */
    private Delegation user;
    private long endMs;
    private int epoch = JOINING;
    private int coordinator = UNKNOWN;
    private boolean needsState = true;
    private long subscribedMs;
    /** The timer of the next heartbeat while nothing is to be done; otherwise null. */
    private Shard.@Nullable Timer rest;
    private boolean isEnded;

    QueueMember(Gateway gateway, Delegation user, String group, String topic, String id,
            Consumer<QueueMember> whenEnded) {
        this.gateway = gateway;
        this.user = user;
        this.group = group;
        this.topic = topic;
        this.id = id;
        this.whenEnded = whenEnded;
        endMs = gateway.nowMs() + JOIN_TIMEOUT_MS;
        gateway.loop().execute(this::heartbeat);
    }

    Delegation user() {
        return user;
    }

    /** Completes on the event loop once the partitions have a state. */
    CompletableFuture<QueueMember> joined() {
        return joined;
    }

    /** Keeps the membership for a user whom a leader has just served. */
    void usedBy(Delegation served) {
        user = served;
        endMs = gateway.nowMs() + IDLE_MS;
    }

    /** Subscribes again: the topic has new partitions, or was created again. */
    void onStateMissing() {
        if (rest == null || gateway.nowMs() < subscribedMs + QueueReceiver.LOAD_MS)
            return;
        needsState = true;
        rest.cancel();
        heartbeat();
    }

    private void heartbeat() {
        rest = null;
        if (isEnded)
            return;
        if (gateway.nowMs() >= endMs) {
            leave(RestError
                    .unavailable("The group's coordinator has not prepared the topic yet; try again."));
            return;
        }
        boolean subscribes = needsState;
        findCoordinator()
                .thenCompose(_ -> send(new ShareGroupHeartbeatRequestData().setMemberEpoch(epoch)
                        .setSubscribedTopicNames(subscribes ? List.of(topic) : List.of())))
                .thenAccept(response -> onResponse(response, subscribes))
                .exceptionally(failure -> onFailure(RestError.of(failure)));
    }

    private CompletableFuture<Void> findCoordinator() {
        if (coordinator != UNKNOWN)
            return completedFuture(null);
        return gateway.call(user, gateway.nodeId(), FIND_COORDINATOR_VERSION,
                new FindCoordinatorRequestData().setKey(group), FindCoordinatorResponseData.class)
                .thenAccept(response -> {
                    RestError.check(response.errorCode(), response.errorMessage());
                    coordinator = response.nodeId();
                });
    }

    private CompletableFuture<ShareGroupHeartbeatResponseData> send(ShareGroupHeartbeatRequestData request) {
        return gateway.call(user, coordinator, HEARTBEAT_VERSION, request.setGroupId(group).setMemberId(id),
                ShareGroupHeartbeatResponseData.class);
    }

    private void onResponse(ShareGroupHeartbeatResponseData response, boolean hasSubscribed) {
        RestError.check(response.errorCode(), response.errorMessage());
        epoch = response.memberEpoch();
        if (!hasSubscribed) {
            failures.succeeded();
            rest = gateway.loop().schedule(
                    Math.min(response.heartbeatIntervalMs(), MAX_HEARTBEAT_INTERVAL_MS),
                    this::heartbeat);
        } else if (response.assignment() == null || response.assignment().topicPartitions().isEmpty()) {
            retry();
        } else {
            needsState = false;
            subscribedMs = gateway.nowMs();
            gateway.loop().execute(this::heartbeat);
            if (!joined.isDone())
                usedBy(user);
            joined.complete(this);
        }
    }

    /** After any other error than a temporary one, the next call joins as a new member. */
    private @Nullable Void onFailure(RestError error) {
        if (error.isTemporary()
                && (joined.isDone() || gateway.nowMs() + RetryPolicy.AWAITED.maxPauseMs() < endMs)) {
            coordinator = UNKNOWN;
            retry();
        } else {
            leave(error);
        }
        return null;
    }

    private void retry() {
        RetryPolicy policy = joined.isDone() ? RetryPolicy.BACKGROUND : RetryPolicy.AWAITED;
        gateway.loop().schedule(policy.pauseMs(failures.failed(gateway.nowMs())), this::heartbeat);
    }

    /** Leaves the group; if that fails, the coordinator's session timeout does it. */
    CompletableFuture<?> leave(RestError forJoiners) {
        boolean isMember = !isEnded && epoch != JOINING && coordinator != UNKNOWN;
        isEnded = true;
        whenEnded.accept(this);
        joined.completeExceptionally(forJoiners);
        return isMember ? send(new ShareGroupHeartbeatRequestData().setMemberEpoch(LEAVING))
                : completedFuture(null);
    }
}
