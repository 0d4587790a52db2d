package io.tidemark.broker.rest.queue;

import static java.util.concurrent.CompletableFuture.failedFuture;

import io.tidemark.broker.http.HttpReply;
import io.tidemark.broker.rest.call.RestError;
import io.tidemark.broker.rest.client.Gateway;
import io.tidemark.broker.rest.client.TopicQuery;
import io.tidemark.broker.rest.client.TopicRoute;
import io.tidemark.common.port.Randomness;
import io.tidemark.common.port.Shard;
import io.tidemark.common.status.Delegation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Uuid;

/** The members and the receivers of this node. Owned by the event loop. */
final class QueueReceivers {
    /** Beyond these, a call for another group, topic or address is refused until some receivers are idle. */
    private static final int MAX_PER_PRINCIPAL = 1_024;
    private static final int MAX_IN_ALL = 4 * MAX_PER_PRINCIPAL;

    private record TopicOfGroup(String group, String topic) {}

    private record ReceiverKey(String group, TopicQuery topic) {}

    private final Gateway gateway;
    private final Randomness randomness;
    private final Map<TopicOfGroup, QueueMember> members = new HashMap<>();
    private final Map<ReceiverKey, QueueReceiver> receivers = new HashMap<>();

    QueueReceivers(Gateway gateway, Randomness randomness) {
        this.gateway = gateway;
        this.randomness = randomness;
    }

    /** Returns the reply with the records that a call gets; empty if it gets none. Safe on any thread. */
    CompletableFuture<Optional<HttpReply>> receive(String group, TopicQuery topic, PendingReceive call) {
        long joinDeadlineMs = gateway.nowMs() + Gateway.RETRY_TIMEOUT_MS;
        return gateway.retrying(topic, CompletableFuture::completedFuture).thenCompose(route -> gateway
                .onLoop(() -> receive(new ReceiverKey(group, topic), route, call, joinDeadlineMs)));
    }

    private CompletableFuture<Optional<HttpReply>> receive(ReceiverKey key, TopicRoute route,
            PendingReceive call, long joinDeadlineMs) {
        TopicOfGroup subscription = new TopicOfGroup(key.group(), route.name());
        return until(joinDeadlineMs, join(key.topic().user(), subscription)).thenCompose(member -> {
            gateway.loop().requireOwner(this);
            receiver(key, member).receive(call, member, route);
            return call.result();
        });
    }

    /** Ends the wait of one call. The member goes on joining, for the next one. */
    private CompletableFuture<QueueMember> until(long deadlineMs, CompletableFuture<QueueMember> joining) {
        if (joining.isDone())
            return joining;
        CompletableFuture<QueueMember> wait = joining.copy();
        Shard.Timer timeout = gateway.loop().schedule(deadlineMs - gateway.nowMs(),
                () -> wait.completeExceptionally(RestError.unavailable(
                        "The group's coordinator is unavailable, or has not prepared the topic yet; try again.")));
        return wait.whenComplete((_, _) -> timeout.cancel());
    }

    /** Users share a member, but not the failure of one of them to join. Leaders check the rights of each. */
    private CompletableFuture<QueueMember> join(Delegation user, TopicOfGroup key) {
        if (!members.containsKey(key))
            requireRoom(user, members.values().stream().map(QueueMember::user).toList());
        QueueMember member = members.computeIfAbsent(key,
                _ -> new QueueMember(gateway, user, key.group(), key.topic(),
                        new Uuid(randomness.nextLong(), randomness.nextLong()).toString(),
                        ended -> members.remove(key, ended)));
        return member.joined().exceptionallyCompose(
                failure -> member.user().equals(user) || RestError.of(failure).isTemporary()
                        ? failedFuture(failure)
                        : join(user, key));
    }

    private QueueReceiver receiver(ReceiverKey key, QueueMember member) {
        if (!receivers.containsKey(key))
            requireRoom(key.topic().user(), receivers.values().stream().map(QueueReceiver::user).toList());
        return receivers.computeIfAbsent(key,
                _ -> new QueueReceiver(gateway, key.topic(), key.group(), member,
                        randomness, () -> receivers.remove(key)));
    }

    private static void requireRoom(Delegation user, List<Delegation> present) {
        if (present.size() >= MAX_IN_ALL || present.stream()
                .filter(each -> each.getPrincipalName().equals(user.getPrincipalName()))
                .count() >= MAX_PER_PRINCIPAL)
            throw RestError.unavailable("This node serves too many combinations of group, topic and client: "
                    + MAX_PER_PRINCIPAL + " for a user, and " + MAX_IN_ALL + " in all.");
    }

    /** Keeps a membership while its records are being processed. */
    void onSettled(Delegation user, String group, String topic) {
        QueueMember member = members.get(new TopicOfGroup(group, topic));
        if (member != null && member.joined().isDone())
            member.usedBy(user);
    }

    CompletableFuture<Void> leave() {
        return CompletableFuture.allOf(List.copyOf(members.values()).stream()
                .map(each -> each.leave(RestError.unavailable("This node is stopping.")))
                .toArray(CompletableFuture<?>[]::new));
    }
}
