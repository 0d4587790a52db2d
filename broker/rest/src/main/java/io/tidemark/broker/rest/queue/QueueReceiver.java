package io.tidemark.broker.rest.queue;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.tidemark.broker.rest.call.RestError;
import io.tidemark.broker.rest.client.Gateway;
import io.tidemark.broker.rest.client.TopicQuery;
import io.tidemark.broker.rest.client.TopicRoute;
import io.tidemark.common.port.Randomness;
import io.tidemark.common.port.Shard;
import io.tidemark.common.status.Delegation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * Serves the calls by which one user receives from one topic for one group, in the order of their arrival. A call is given to
 * one leader at a time, so it never locks more records than it wants. Owned by the event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // The callbacks handle failures.
final class QueueReceiver {
    private static final int TICK_MS = 250;
    /** How long past its deadline a call waits for leaders that have not told yet whether they have records. */
    private static final int GRACE_MS = 2_000;
    private static final int IDLE_MS = 30_000;

    private final Gateway gateway;
    private final TopicQuery topic;
    private final String group;
    private final Randomness randomness;
    private final Runnable whenEnded;
    /** The calls that no session is taking records for. */
    private final Deque<PendingReceive> waiting = new ArrayDeque<>();
    /** The one that was asked longest ago is first. */
    private final Deque<LeaderSession> sessions = new ArrayDeque<>();
    private QueueMember member;
    private @Nullable TopicRoute route;
    private int calls;
    private long idleSinceMs;
    private boolean isDispatchDue;

    QueueReceiver(Gateway gateway, TopicQuery topic, String group, QueueMember member, Randomness randomness,
            Runnable whenEnded) {
        this.gateway = gateway;
        this.topic = topic;
        this.group = group;
        this.member = member;
        this.randomness = randomness;
        this.whenEnded = whenEnded;
        gateway.loop().schedule(TICK_MS, this::tick);
    }

    /** A new member gets new sessions: the group may have been reset in between, which a leader checks when one begins. */
    void receive(PendingReceive call, QueueMember current, TopicRoute leaders) {
        if (!current.equals(member))
            retireAll();
        member = current;
        follow(leaders);
        calls++;
        waiting.add(call);
        Shard.Timer timeout = gateway.loop().schedule(call.deadlineMs() - gateway.nowMs(), this::dispatch);
        call.result().whenCompleteAsync((_, _) -> {
            timeout.cancel();
            calls--;
            idleSinceMs = gateway.nowMs();
        }, gateway.loop());
        dispatch();
    }

    private void follow(TopicRoute leaders) {
        if (leaders.equals(route))
            return;
        route = leaders;
        Set<LeaderSession.LedPartitions> wanted = new LinkedHashSet<>();
        IntStream.range(0, leaders.partitions().size()).filter(leaders::hasLeader).boxed()
                .collect(Collectors.groupingBy(leaders::leader))
                .forEach((leader, indexes) -> wanted
                        .add(new LeaderSession.LedPartitions(leader, leaders.id(), indexes)));
        for (LeaderSession each : List.copyOf(sessions)) {
            if (!wanted.remove(each.led())) {
                sessions.remove(each);
                each.retire();
            }
        }
        wanted.forEach(each -> sessions.add(new LeaderSession(gateway, this, each)));
    }

    /** Dispatches in a task of its own, so that no session is entered while it changes its state. */
    void dispatchSoon() {
        if (isDispatchDue)
            return;
        isDispatchDue = true;
        gateway.loop().execute(this::dispatch);
    }

    private void dispatch() {
        isDispatchDue = false;
        for (LeaderSession each : List.copyOf(sessions)) {
            if (each.isReady() && !waiting.isEmpty()) {
                sessions.remove(each);
                sessions.add(each);
                each.take(waiting.remove());
            }
        }
        long nowMs = gateway.nowMs();
        long dueMs = !sessions.isEmpty() && sessions.stream().allMatch(LeaderSession::isDrained) ? nowMs
                : nowMs - GRACE_MS;
        List<PendingReceive> over = new ArrayList<>();
        waiting.removeIf(
                each -> (each.deadlineMs() <= dueMs || each.interrupted().isDone()) && over.add(each));
        over.forEach(this::answerWithoutRecords);
    }

    /** An empty reply must not hide that some partitions could not be asked. */
    private void answerWithoutRecords(PendingReceive call) {
        sessions.stream().map(LeaderSession::problem).filter(Objects::nonNull).findFirst()
                .or(this::missingLeader).ifPresentOrElse(call.result()::completeExceptionally,
                        () -> call.result().complete(Optional.empty()));
    }

    private Optional<RestError> missingLeader() {
        int led = sessions.stream().mapToInt(each -> each.led().indexes().size()).sum();
        return Optional.ofNullable(route).filter(each -> led < each.partitions().size())
                .map(_ -> RestError.unavailable("A partition of the " + topic + " has no leader."));
    }

    private void tick() {
        if (calls == 0 && gateway.nowMs() - idleSinceMs >= IDLE_MS) {
            retireAll();
            whenEnded.run();
            return;
        }
        gateway.loop().schedule(TICK_MS, this::tick);
        if (waiting.isEmpty())
            return;
        dispatch();
        gateway.route(topic).whenComplete((leaders, failure) -> {
            if (leaders == null)
                failUnlessTemporary(RestError.of(Objects.requireNonNull(failure)));
            else if (calls > 0)
                follow(leaders);
            dispatchSoon();
        });
    }

    private void failUnlessTemporary(RestError error) {
        while (!error.isTemporary() && !waiting.isEmpty())
            waiting.remove().result().completeExceptionally(error);
    }

    private void retireAll() {
        sessions.forEach(LeaderSession::retire);
        sessions.clear();
        route = null;
    }

    // ---- for its sessions

    Delegation user() {
        return topic.user();
    }

    String group() {
        return group;
    }

    long randomLong() {
        return randomness.nextLong();
    }

    String newMemberId() {
        return new Uuid(randomLong(), randomLong()).toString();
    }

    /** Takes back a call for which a leader had nothing. It keeps its turn. */
    void requeue(PendingReceive call) {
        if (call.interrupted().isDone())
            call.result().complete(Optional.empty());
        else
            waiting.addFirst(call);
    }

    /** Completes once the records are rendered. */
    CompletableFuture<Void> deliver(PendingReceive call, TakenBatches taken) {
        return completedFuture(taken).thenComposeAsync(call.deliver(), gateway.workers())
                .handleAsync((reply, failure) -> {
                    if (reply == null)
                        call.result().completeExceptionally(Objects.requireNonNull(failure));
                    else if (reply.isPresent())
                        call.result().complete(reply);
                    else
                        requeue(call);
                    dispatchSoon();
                    return null;
                }, gateway.loop());
    }

    void onServed() {
        member.usedBy(user());
    }

    void onStateMissing() {
        member.onStateMissing();
    }

    void doubtLeaders() {
        gateway.routes().forget(topic);
    }
}
