package io.tidemark.broker.rest.client;

import static java.util.concurrent.CompletableFuture.failedFuture;

import io.tidemark.broker.net.link.BrokerLink;
import io.tidemark.broker.net.link.RequestLink;
import io.tidemark.broker.rest.call.RestError;
import io.tidemark.common.port.Shard;
import io.tidemark.common.status.ConsolePart;
import io.tidemark.common.status.Delegation;
import io.tidemark.common.status.NodeStatusApi;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.StatusParts;
import io.tidemark.common.wire.NodeStatusBody;
import io.tidemark.replication.record.RecordBatch;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * A connection to a broker that carries requests only after the broker has confirmed whose they are. It never reconnects. A
 * request that was sent and gets no response fails {@linkplain RestError#isInDoubt in doubt}. Owned by the event loop.
 */
public final class UserLink implements BrokerLink.Listener {
    /** How long a broker may take to respond. Requests that wait there have shorter timeouts of their own. */
    private static final int RESPONSE_TIMEOUT_MS = 20_000;
    /** A link words its failures for the log. An HTTP client has no use for this part. */
    private static final Pattern EXCEPTION_CLASS = Pattern.compile("^[\\w.$]+Exception: ");

    private record LinkCall(short version, ApiMessage request, CompletableFuture<ApiMessage> response,
            Shard.Timer timeout) {}

    private final Shard loop;
    private final Delegation user;
    private final int broker;
    private final long maxFetchedBytes;
    private final Consumer<UserLink> whenClosed;
    /** Both are bounded by the calls in progress on the listener. */
    private final Deque<LinkCall> unsent = new ArrayDeque<>();
    private final Deque<LinkCall> sent = new ArrayDeque<>();
    private final RequestLink link;
    private boolean isDelegated;
    private boolean isClosed;

    UserLink(Shard loop, LinkDialer dialer, Delegation user, int broker, long maxFetchedBytes,
            Consumer<UserLink> whenClosed) {
        this.loop = loop;
        this.user = user;
        this.broker = broker;
        this.maxFetchedBytes = maxFetchedBytes;
        this.whenClosed = whenClosed;
        link = dialer.open(broker, this);
    }

    Delegation user() {
        return user;
    }

    int broker() {
        return broker;
    }

    /** Returns the number of requests without a response. */
    int load() {
        return unsent.size() + sent.size();
    }

    /** Sends a request. Its response completes on the event loop, and has its records in the heap. */
    public <R extends ApiMessage> CompletableFuture<R> send(short version, ApiMessage request,
            Class<R> responseType) {
        loop.requireOwner(this);
        if (isClosed)
            return failedFuture(RestError.unavailable("The connection to broker " + broker + " has closed."));
        LinkCall call = new LinkCall(version, request, new CompletableFuture<>(),
                loop.schedule(RESPONSE_TIMEOUT_MS, () -> onClosed("it has not responded in time")));
        unsent.add(call);
        flush();
        return call.response().thenApply(responseType::cast);
    }

    @Override
    public void onConnected() {
        link.send(NodeStatusApi.VERSION,
                new NodeStatusBody(List.of(NodeStatusRequest.newBuilder().setDelegation(user).build())),
                response -> onDelegation(new StatusParts(((NodeStatusBody) response).parts())));
    }

    private void onDelegation(StatusParts response) {
        isDelegated = response.get(ConsolePart.class).getDelegated();
        String refusal = response.node().getMissingRight();
        if (isDelegated)
            flush();
        else
            end(refusal.isEmpty() ? RestError.earlierRelease(broker) : new RestError(500, 500,
                    "Broker " + broker + " does not let this node act for its users: " + refusal));
    }

    private void flush() {
        while (isDelegated && link.canSend() && !unsent.isEmpty()) {
            LinkCall call = unsent.remove();
            sent.add(call);
            link.send(call.version(), call.request(), this::onResponse);
        }
    }

    private void onResponse(ApiMessage response) {
        LinkCall call = sent.remove();
        call.timeout().cancel();
        flush();
        try {
            copyRecords(response);
            call.response().complete(response);
        } catch (RestError tooLarge) {
            call.response().completeExceptionally(tooLarge);
        }
    }

    private void copyRecords(ApiMessage response) {
        if (response instanceof FetchResponseData fetched)
            fetched.responses().forEach(
                    topic -> topic.partitions().forEach(each -> each.setRecords(copy(each.records()))));
        else if (response instanceof ShareFetchResponseData taken)
            taken.responses().forEach(
                    topic -> topic.partitions().forEach(each -> each.setRecords(copyTaken(each.records()))));
    }

    /** Keeps only the header of a batch that is too large. Its records are locked, so the receiver must learn of them. */
    private MemoryRecords copyTaken(@Nullable BaseRecords records) {
        return copy(records instanceof MemoryRecords batch && batch.sizeInBytes() > maxFetchedBytes
                ? MemoryRecords.readableRecords(batch.buffer().slice().limit(RecordBatch.HEADER_BYTES))
                : records);
    }

    /** The records of a response are a part of its frame, which is released soon. */
    private MemoryRecords copy(@Nullable BaseRecords records) {
        if (records != null && records.sizeInBytes() > maxFetchedBytes)
            throw RestError.tooLarge(
                    "The next batch has " + records.sizeInBytes() + " bytes, and this node's heap allows "
                            + maxFetchedBytes + " over HTTP; read it with a Kafka client.");
        return records instanceof MemoryRecords inFrame
                ? MemoryRecords.readableRecords(ByteBuffer.wrap(Utils.toArray(inFrame.buffer())))
                : MemoryRecords.EMPTY;
    }

    @Override
    public void onClosed(String why) {
        end(RestError.unavailable("The connection to broker " + broker + " has failed: "
                + EXCEPTION_CLASS.matcher(why).replaceFirst("") + "."));
    }

    public void close() {
        onClosed("this node has closed it");
    }

    private void end(RestError error) {
        if (isClosed)
            return;
        isClosed = true;
        link.close();
        whenClosed.accept(this);
        fail(sent, RestError.inDoubt(error.message()));
        fail(unsent, error);
    }

    private static void fail(Deque<LinkCall> calls, RestError error) {
        for (LinkCall each = calls.poll(); each != null; each = calls.poll()) {
            each.timeout().cancel();
            each.response().completeExceptionally(error);
        }
    }
}
