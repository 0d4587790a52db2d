package io.tidemark.broker.rest.queue;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.tidemark.broker.net.link.RequestQueue;
import io.tidemark.broker.peer.RetryPolicy;
import io.tidemark.broker.rest.call.RestError;
import io.tidemark.broker.rest.client.Gateway;
import io.tidemark.broker.rest.client.TopicQuery;
import io.tidemark.broker.rest.client.TopicRoute;
import io.tidemark.broker.share.api.DetachedFetch;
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
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData.FetchPartition;
import org.apache.kafka.common.message.ShareFetchRequestData.FetchTopic;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.message.ShareFetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ShareRequestMetadata;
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

    /**
     * A leader finds nothing while it loads the group's state, so for this long a new session may have missed records.
     */
    static final int LOAD_MS = 1_000;

    /** The partitions of a topic that one broker leads. */
    private record LedPartitions(int leader, Uuid topicId, List<Integer> indexes) {}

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
        Set<LedPartitions> wanted = new LinkedHashSet<>();
        IntStream.range(0, leaders.partitions().size()).filter(leaders::hasLeader).boxed()
                .collect(Collectors.groupingBy(leaders::leader))
                .forEach((leader, indexes) -> wanted
                        .add(new LedPartitions(leader, leaders.id(), indexes)));
        for (LeaderSession each : List.copyOf(sessions)) {
            if (!wanted.remove(each.led())) {
                sessions.remove(each);
                each.retire();
            }
        }
        wanted.forEach(each -> sessions.add(new LeaderSession(each)));
    }

    /** Dispatches in a task of its own, so that no session is entered while it changes its state. */
    private void dispatchSoon() {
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

    Delegation user() {
        return topic.user();
    }

    /** Takes back a call for which a leader had nothing. It keeps its turn. */
    private void requeue(PendingReceive call) {
        if (call.interrupted().isDone())
            call.result().complete(Optional.empty());
        else
            waiting.addFirst(call);
    }

    /** Completes once the records are rendered. */
    private CompletableFuture<Void> deliver(PendingReceive call, TakenBatches taken) {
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

    /**
     * The share session with one leader, on a link of its own. It has one {@link DetachedFetch} in
     * flight, and owns no records.
     *
     * <pre>
     *   READY --a call waits--> TAKING --records--> READY
     *                             +--nothing--> WATCHING --there may be more--> READY
     *                             +--an error, or a quota--> PAUSED --later--> READY
     * </pre>
     */
    private final class LeaderSession {
        private static final short VERSION = 2;
        private static final int WATCH_MS = 5_000;

        /**
         * For this long a leader may miss the records that it must first read from a disk, or decode for their keys.
         */
        private static final int READ_MS = 50;

        private enum SessionState {
            READY, TAKING, WATCHING, PAUSED
        }

        private final LedPartitions led;
        private SessionState state = SessionState.READY;
        private @Nullable RequestQueue link;
        private String memberId = "";
        private int epoch;
        private long loadedMs;
        private @Nullable RestError problem;
        private boolean isRetired;

        LeaderSession(LedPartitions led) {
            this.led = led;
        }

        LedPartitions led() {
            return led;
        }

        boolean isReady() {
            return state == SessionState.READY;
        }

        /** Whether its leader is known to have no record at the moment. */
        boolean isDrained() {
            return state == SessionState.WATCHING && gateway.nowMs() >= loadedMs;
        }

        /** Returns why its latest take has failed; null if it has not. */
        @Nullable
        RestError problem() {
            return problem;
        }

        /** Completes a call with records, or gives it back to the receiver. */
        void take(PendingReceive call) {
            state = SessionState.TAKING;
            gateway.permits().run(led.leader(), () -> {
                if (call.interrupted().isDone() || isRetired) {
                    requeue(call);
                    enter(SessionState.READY);
                    return completedFuture(null);
                }
                long lockId = randomness.nextLong();
                return send(DetachedFetch.take(lockId, call.options().maxRecords(), call.options().maxBytes(),
                        WATCH_MS))
                        .handle((response, failure) -> response == null
                                ? onFailure(call, RestError.of(Objects.requireNonNull(failure)))
                                : onTaken(call, lockId, response))
                        .thenCompose(Function.identity());
            });
        }

        private CompletableFuture<ShareFetchResponseData> send(ShareFetchRequestData request) {
            return gateway.onLoop(() -> {
                RequestQueue open = link == null ? connect(request) : link;
                request.setGroupId(group).setMemberId(memberId).setShareSessionEpoch(epoch);
                epoch = ShareRequestMetadata.nextEpoch(epoch);
                return gateway.links().send(open, led.leader(), VERSION, request,
                        ShareFetchResponseData.class);
            }).thenApply(response -> {
                RestError.check(response.errorCode(), response.errorMessage());
                return response;
            });
        }

        /** Opens a link, on which a request then begins a new session. */
        private RequestQueue connect(ShareFetchRequestData first) {
            FetchTopic fetched = new FetchTopic().setTopicId(led.topicId());
            led.indexes().forEach(
                    each -> fetched.partitions().add(new FetchPartition().setPartitionIndex(each)));
            first.topics().add(fetched);
            memberId = new Uuid(randomness.nextLong(), randomness.nextLong()).toString();
            epoch = ShareRequestMetadata.INITIAL_EPOCH;
            loadedMs = gateway.nowMs() + LOAD_MS;
            link = gateway.links().open(user(), led.leader());
            return link;
        }

        private CompletableFuture<Void> onTaken(PendingReceive call, long lockId,
                ShareFetchResponseData response) {
            List<PartitionData> all = response.responses().stream()
                    .flatMap(each -> each.partitions().stream()).toList();
            List<PartitionData> locked = all.stream()
                    .filter(each -> !each.acquiredRecords().isEmpty()).toList();
            problem = all.stream().filter(each -> each.errorCode() != Errors.NONE.code())
                    .map(this::onPartitionError)
                    .toList().stream().findFirst().orElse(null);
            if (response.throttleTimeMs() > 0)
                problem = RestError.throttled(response.throttleTimeMs());
            if (locked.isEmpty() && problem != null)
                return giveBack(call, problem);
            member.usedBy(user());
            if (locked.isEmpty()) {
                requeue(call);
                watch();
                return completedFuture(null);
            }
            if (problem != null && problem.retryAfterMs() > 0)
                pause(problem);
            else
                enter(SessionState.READY);
            return deliver(call,
                    new TakenBatches(led.topicId(), lockId, response.acquisitionLockTimeoutMs(), locked));
        }

        private RestError onPartitionError(PartitionData partition) {
            Errors error = Errors.forCode(partition.errorCode());
            if (error != Errors.UNKNOWN_SERVER_ERROR)
                return RestError.of(error, partition.errorMessage());
            member.onStateMissing();
            return RestError.unavailable("The group's coordinator has not prepared a new partition yet.");
        }

        private CompletableFuture<Void> onFailure(PendingReceive call, RestError error) {
            disconnect();
            problem = error.isInDoubt()
                    ? RestError.unavailable("Broker " + led.leader() + " has not responded.") : error;
            return giveBack(call, problem);
        }

        /** Other leaders may still have records for the call, unless the user lacks a right. */
        private CompletableFuture<Void> giveBack(PendingReceive call, RestError error) {
            if (error.status() == HttpResponseStatus.FORBIDDEN.code()) {
                call.result().completeExceptionally(error);
                disconnect();
                enter(SessionState.READY);
            } else {
                requeue(call);
                pause(error);
            }
            return completedFuture(null);
        }

        private void pause(RestError error) {
            gateway.metrics().countRetry();
            gateway.routes().forget(topic);
            gateway.loop().schedule(Math.max(RetryPolicy.AWAITED.maxPauseMs(), error.retryAfterMs()),
                    () -> enter(SessionState.READY));
            enter(SessionState.PAUSED);
        }

        /** A watch that fails is not reported: the next take begins a new session, and has the error if it persists. */
        private void watch() {
            loadedMs = Math.max(loadedMs, gateway.nowMs() + READ_MS);
            send(DetachedFetch.watch()).whenCompleteAsync((_, failure) -> {
                if (failure != null)
                    disconnect();
                enter(SessionState.READY);
            }, gateway.loop());
            enter(SessionState.WATCHING);
        }

        private void enter(SessionState next) {
            state = next;
            if (isRetired)
                disconnect();
            dispatchSoon();
        }

        /** Ends the session, but not before the response to a take, whose records would stay locked. */
        void retire() {
            isRetired = true;
            if (state != SessionState.TAKING)
                disconnect();
        }

        private void disconnect() {
            RequestQueue open = link;
            link = null;
            if (open != null)
                open.end("this node has closed it");
        }
    }
}
