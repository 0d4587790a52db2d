package io.tidemark.broker.net;

import io.tidemark.broker.net.ConnectionMemory.ReceivedFrame;
import io.tidemark.broker.net.NetCounters.CloseReason;
import io.tidemark.broker.net.frame.FrameReceiver;
import io.tidemark.broker.net.frame.NoMemoryForFrame;
import io.tidemark.common.wire.DecodedRequest;
import io.tidemark.common.wire.OutgoingFrame;
import io.tidemark.common.wire.PooledFetchResponse;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The pending requests of one connection, oldest first. A response is encoded and written when all responses before it
 * have been. Owned by the connection's shard.
 */
final class ResponseOrder {
    private static final Logger LOG = LoggerFactory.getLogger(ResponseOrder.class);

    /** The heap that any request takes beside its values. */
    private static final int REQUEST_OVERHEAD_BYTES = 512;

    /** A request's place in the order. Takes its response on any thread, and passes it to the shard. */
    private final class PendingRequest implements Responder<ApiMessage> {
        private final UnansweredRequest request;
        private final @Nullable ReceivedFrame frame;
        private boolean isComplete;

        /** Null if none is to be sent. */
        private @Nullable ApiMessage response;

        /** What it has taken from the {@link ConnectionHeap}. */
        private long heapBytes;

        PendingRequest(UnansweredRequest request, @Nullable ReceivedFrame frame) {
            this.frame = frame;
            this.request = request;
        }

        int frameBytes() {
            return frame == null ? 0 : frame.length();
        }

        boolean takeHeap(long bytes, boolean isOfFollower) {
            boolean isTaken = heap.take(bytes, isOfFollower);
            if (isTaken)
                heapBytes += bytes;
            return isTaken;
        }

        /** A frame without a reservation is not worth a task on another shard. */
        @Override
        public void releaseFrame() {
            if (frame != null && frame.isReserved())
                onShard(frame::release);
        }

        @Override
        public void respond(ApiMessage message) {
            if (connection.shard().inShard())
                complete(this, message);
            else
                onShard(() -> complete(this, message));
        }

        @Override
        public void respondNothing() {
            onShard(() -> complete(this, null));
        }

        @Override
        public void closeConnection() {
            onShard(() -> {
                connection.close(CloseReason.NO_ANSWER, request.toString());
                complete(this, null);
            });
        }
    }

    private final ClientConnection connection;
    private final ListenerContext context;
    private final ConnectionHeap heap;
    private final UnsentResponses unsent;
    private final ConnectionTimeouts timeouts;
    private final Deque<PendingRequest> pending = new ArrayDeque<>();
    /** The size that the pending requests had on the wire. */
    private long pendingBytes;
    private final BytesInDoubt inDoubt = new BytesInDoubt();
    private volatile boolean limitsWritesInDoubt;
    private boolean isEnded;

    ResponseOrder(ClientConnection connection, ListenerContext context,
            UnsentResponses unsent, ConnectionTimeouts timeouts) {
        this.connection = connection;
        this.context = context;
        this.unsent = unsent;
        this.timeouts = timeouts;
        heap = new ConnectionHeap(connection, context);
    }

    /** Adds a request behind all others. */
    Responder<ApiMessage> add(UnansweredRequest request) {
        PendingRequest added = new PendingRequest(request, null);
        pending.add(added);
        return added;
    }

    /**
     * As {@link #add}, if the heap has room for the request. Otherwise closes the connection and returns null.
     *
     * @param frame is released when the request is complete, at the latest
     */
    @Nullable
    Responder<ApiMessage> tryAdd(UnansweredRequest request, ReceivedFrame frame, long heapBytes) {
        PendingRequest added = new PendingRequest(request, frame);
        if (!added.takeHeap(REQUEST_OVERHEAD_BYTES + heapBytes, request.isOfFollower()))
            return null;
        pending.add(added);
        pendingBytes += added.frameBytes();
        if (limitsWritesInDoubt)
            inDoubt.received(context.clock().monotonicNanos());
        return added;
    }

    /** Adds an ApiVersions request of a version that is not served, with its response in version 0. */
    void addUnserved(DecodedRequest.UnservedApiVersions request) {
        add(new UnansweredRequest.OfKafka(ApiKeys.API_VERSIONS, (short) 0, request.correlationId()))
                .respond(context.unservedApiVersions().get());
    }

    boolean hasRoom() {
        return pending.size() < NetLimits.MAX_UNANSWERED && heap.mayGrow() && !isTooMuchInDoubt();
    }

    /** From now on, there is no room beyond the {@link BytesInDoubt} while the oldest request is a write. On any thread. */
    void limitWritesInDoubt() {
        if (!limitsWritesInDoubt)
            limitsWritesInDoubt = true;
    }

    /**
     * Lets {@link #hasRoom} consider the size of the frame that is arriving.
     *
     * @throws io.tidemark.common.wire.MalformedFrame if its length is invalid
     */
    void announceNext(FrameReceiver receiver) {
        if (limitsWritesInDoubt)
            inDoubt.announce(receiver.nextLength(), pendingBytes,
                    context.clock().monotonicNanos());
    }

    /** As {@link BytesInDoubt#heldMs}. */
    long heldMs() {
        return inDoubt.heldMs();
    }

    private boolean isTooMuchInDoubt() {
        return inDoubt.isFull(pendingBytes) && !pending.isEmpty() && pending.getFirst().request.isProduce();
    }

    /** Returns whether a response to this request would have to wait for that to an earlier one. */
    boolean isBehindOthers(int correlationId) {
        return pending.size() > 1 && !(pending.getFirst().request instanceof UnansweredRequest.OfKafka oldest
                && oldest.correlationId() == correlationId);
    }

    int size() {
        return pending.size();
    }

    private void onShard(Runnable task) {
        connection.shard().dispatch(task,
                () -> LOG.debug("Dropped a response to {}: its shard has stopped",
                        connection.socketAddress()));
    }

    private void complete(PendingRequest completed, @Nullable ApiMessage response) {
        if (completed.isComplete)
            throw new IllegalStateException("answered twice: " + completed.request);
        if (!isEnded && response != null && !completed.equals(pending.peekFirst()))
            completed.takeHeap(completed.request.heapBytesOf(response), /* isOfFollower= */ false);
        completed.isComplete = true;
        completed.response = response;
        if (completed.request.isProduce())
            connection.usage().onProduced(completed.frameBytes());
        if (completed.frame != null)
            completed.frame.release();
        if (isEnded) {
            discard(completed);
            return;
        }
        while (!pending.isEmpty() && pending.getFirst().isComplete) {
            PendingRequest first = pending.removeFirst();
            pendingBytes -= first.frameBytes();
            heap.release(first.heapBytes);
            write(first);
        }
        connection.onRequestComplete();
    }

    private void write(PendingRequest completed) {
        UnansweredRequest request = completed.request;
        ApiMessage response = completed.response;
        long nowNanos = timeouts.markActive();
        request.addTo(context.counters().requestsOf(connection.shard().host()), nowNanos, response);
        if (request instanceof UnansweredRequest.OfKafka kafka && !kafka.isOfFollower())
            connection.activity().onServed(response, kafka.unacknowledgedTopics(), nowNanos);
        try {
            if (response != null)
                unsent.add(encode(request, response));
        } catch (NoMemoryForFrame e) {
            connection.close(CloseReason.NO_MEMORY, e.getMessage());
        } catch (IOException e) {
            LOG.error("Failed to read the records for {}", connection.socketAddress(), e);
            connection.close(CloseReason.NO_ANSWER, request.toString());
        } catch (RuntimeException e) {
            LOG.error("Failed to write the response to {} of {}", request, connection.socketAddress(), e);
            connection.close(CloseReason.NO_ANSWER, request.toString());
        }
    }

    /** Returns a frame that owns the response's file regions; releases them if it fails. */
    private OutgoingFrame encode(UnansweredRequest request, ApiMessage response) {
        OutgoingFrame frame;
        try {
            frame = request.encode(response, context.encoder());
            connection.activity().onResponse(frame.sizeInBytes());
            if (request.isFetch())
                connection.usage().onConsumed(frame.sizeInBytes());
        } catch (RuntimeException e) {
            SegmentRegion.releaseAll(response);
            throw e;
        }
        request.recycle();
        if (response instanceof PooledFetchResponse pooled)
            pooled.recycle();
        return frame;
    }

    /** Drops all responses from now on. A request that is not complete yet keeps its frame until it is. */
    void end() {
        isEnded = true;
        for (PendingRequest each = pending.poll(); each != null; each = pending.poll()) {
            if (each.isComplete)
                discard(each);
        }
    }

    private void discard(PendingRequest dropped) {
        SegmentRegion.releaseAll(dropped.response);
        heap.release(dropped.heapBytes);
    }
}
