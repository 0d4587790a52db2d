package io.tidemark.controller.rpc;

import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.LongAdder;

/** Counts bytes, requests and, by reason, closed connections between nodes. Safe on any thread. */
public final class RpcCounters {
    /** Why a connection was closed or not accepted. */
    public enum Refusal {
        /**
         * Bytes that are not a valid frame: too long, too short, not a known message, incomplete for too long, or
         * plaintext where TLS is required.
         */
        MALFORMED,
        /** A failed TLS handshake: no certificate, one of an authority that is not trusted, or another version. */
        HANDSHAKE_FAILED,
        /** The peer has not logged in, or has another password. */
        NOT_AUTHENTICATED,
        /** The peer's principal has no right to the cluster. */
        NOT_AUTHORIZED,
        /** A response without a request, a request without a processor, or a request before the hello. */
        UNEXPECTED,
        /** No hello arrived in time. */
        SILENT,
        /** The maximum number of connections was reached. */
        TOO_MANY_CONNECTIONS,
        /**
         * The peer belongs to another cluster, or its identity differs from the one that the cluster knows by its id.
         */
        REFUSED,
        /** More requests than the node can handle, or responses that the peer does not read. */
        OVERLOADED
    }

    private final Map<Refusal, LongAdder> counts = new EnumMap<>(Refusal.class);
    private final LongAdder bytesReceived = new LongAdder();
    private final LongAdder bytesSent = new LongAdder();
    private final LongAdder requests = new LongAdder();
    private final LongAdder responses = new LongAdder();

    public RpcCounters() {
        for (Refusal refusal : Refusal.values()) counts.put(refusal, new LongAdder());
    }

    void received(int bytes) {
        bytesReceived.add(bytes);
    }

    void sent(int bytes) {
        bytesSent.add(bytes);
    }

    void requested() {
        requests.increment();
    }

    void responded() {
        responses.increment();
    }

    /** The bytes that other nodes have sent. */
    public long bytesReceived() {
        return bytesReceived.sum();
    }

    /** The bytes that were sent to other nodes. */
    public long bytesSent() {
        return bytesSent.sum();
    }

    /** The number of requests to controllers. */
    public long requests() {
        return requests.sum();
    }

    /** The number of their responses. */
    public long responses() {
        return responses.sum();
    }

    void add(Refusal refusal) {
        Objects.requireNonNull(counts.get(refusal)).increment();
    }

    /** The number of connections that were closed for a reason. */
    public long count(Refusal refusal) {
        return Objects.requireNonNull(counts.get(refusal)).sum();
    }
}
