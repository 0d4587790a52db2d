package io.tidemark.broker.net;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * The pending requests of one connection, oldest first. A response is sent when all responses before it have been
 * sent. Owned by the connection's shard.
 *
 * @param <T> the data of a request
 */
final class ResponseOrder<T> {
    /** A pending request. */
    static final class PendingRequest<T> {
        private final T request;
        private @Nullable ApiMessage response;
        private boolean done;

        PendingRequest(T request) {
            this.request = request;
        }

        T request() {
            return request;
        }

        /** Returns the response; null if none is to be sent. */
        @Nullable
        ApiMessage response() {
            return response;
        }
    }

    private final Deque<PendingRequest<T>> places = new ArrayDeque<>();

    /** Adds a request behind all others. */
    PendingRequest<T> add(T request) {
        PendingRequest<T> pendingRequest = new PendingRequest<>(request);
        places.add(pendingRequest);
        return pendingRequest;
    }

    /**
     * Completes a request.
     *
     * @param response null if none is to be sent
     * @param leaves is called with each request whose response can be sent now, in order
     * @throws IllegalStateException if the request was completed before
     */
    void complete(PendingRequest<T> pendingRequest, @Nullable ApiMessage response,
            Consumer<PendingRequest<T>> leaves) {
        if (pendingRequest.done)
            throw new IllegalStateException("answered twice: " + pendingRequest.request);
        pendingRequest.done = true;
        pendingRequest.response = response;
        for (PendingRequest<T> first = places.peek(); first != null && first.done; first = places.peek())
            leaves.accept(places.remove());
    }

    int size() {
        return places.size();
    }

    /**
     * Removes all requests; no response is sent any more.
     *
     * @param answered is called with the requests whose responses were waiting. A request that is not completed yet
     *     keeps using its resources, and completes later
     */
    void end(Consumer<PendingRequest<T>> answered) {
        for (PendingRequest<T> pendingRequest = places.poll(); pendingRequest != null; pendingRequest = places
                .poll()) {
            if (pendingRequest.done)
                answered.accept(pendingRequest);
        }
    }
}
