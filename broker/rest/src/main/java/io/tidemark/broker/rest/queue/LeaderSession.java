package io.tidemark.broker.rest.queue;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.tidemark.broker.net.link.RequestQueue;
import io.tidemark.broker.rest.call.RestError;
import io.tidemark.broker.rest.client.Gateway;
import io.tidemark.broker.share.api.DetachedFetch;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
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
 * The share session of a {@link QueueReceiver} with one leader, on a link of its own. It has one {@link DetachedFetch} in
 * flight, and owns no records.
 *
 * <pre>
 *   READY --a call waits--> TAKING --records--> READY
 *                             +--nothing--> WATCHING --there may be more--> READY
 *                             +--an error, or a quota--> PAUSED --later--> READY
 * </pre>
 *
 * <p>Owned by the event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // The callbacks handle failures.
final class LeaderSession {
    private static final short VERSION = 2;
    private static final int WATCH_MS = 5_000;
    private static final int PAUSE_MS = 250;
    /** A leader finds nothing while it loads the group's state, so for this long a new session may have missed records. */
    static final int LOAD_MS = 1_000;

    /** Nor does it find the records that it must first read from a disk, or decode for their keys. */
    private static final int READ_MS = 50;

    private enum SessionState {
        READY, TAKING, WATCHING, PAUSED
    }

    /** The partitions of a topic that one broker leads. */
    record LedPartitions(int leader, Uuid topicId, List<Integer> indexes) {}

    private final Gateway gateway;
    private final QueueReceiver receiver;
    private final LedPartitions led;
    private SessionState state = SessionState.READY;
    private @Nullable RequestQueue link;
    private String memberId = "";
    private int epoch;
    private long loadedMs;
    private @Nullable RestError problem;
    private boolean isRetired;

    LeaderSession(Gateway gateway, QueueReceiver receiver, LedPartitions led) {
        this.gateway = gateway;
        this.receiver = receiver;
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
                receiver.requeue(call);
                enter(SessionState.READY);
                return completedFuture(null);
            }
            long lockId = receiver.randomLong();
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
            request.setGroupId(receiver.group()).setMemberId(memberId).setShareSessionEpoch(epoch);
            epoch = ShareRequestMetadata.nextEpoch(epoch);
            return gateway.links().send(open, led.leader(), VERSION, request, ShareFetchResponseData.class);
        }).thenApply(response -> {
            RestError.check(response.errorCode(), response.errorMessage());
            return response;
        });
    }

    /** Opens a link, on which a request then begins a new session. */
    private RequestQueue connect(ShareFetchRequestData first) {
        FetchTopic topic = new FetchTopic().setTopicId(led.topicId());
        led.indexes().forEach(
                each -> topic.partitions().add(new FetchPartition().setPartitionIndex(each)));
        first.topics().add(topic);
        memberId = receiver.newMemberId();
        epoch = ShareRequestMetadata.INITIAL_EPOCH;
        loadedMs = gateway.nowMs() + LOAD_MS;
        link = gateway.links().open(receiver.user(), led.leader());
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
        receiver.onServed();
        if (locked.isEmpty()) {
            receiver.requeue(call);
            watch();
            return completedFuture(null);
        }
        if (problem != null && problem.retryAfterMs() > 0)
            pause(problem);
        else
            enter(SessionState.READY);
        return receiver.deliver(call,
                new TakenBatches(led.topicId(), lockId, response.acquisitionLockTimeoutMs(), locked));
    }

    private RestError onPartitionError(PartitionData partition) {
        Errors error = Errors.forCode(partition.errorCode());
        if (error != Errors.UNKNOWN_SERVER_ERROR)
            return RestError.of(error, partition.errorMessage());
        receiver.onStateMissing();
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
            receiver.requeue(call);
            pause(error);
        }
        return completedFuture(null);
    }

    private void pause(RestError error) {
        gateway.metrics().countRetry();
        receiver.doubtLeaders();
        gateway.loop().schedule(Math.max(PAUSE_MS, error.retryAfterMs()), () -> enter(SessionState.READY));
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
        receiver.dispatchSoon();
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
