package io.tidemark.common.admin.cluster;

import com.google.protobuf.Message;
import io.tidemark.common.status.NodeStatusResponse;
import io.tidemark.common.status.StatusParts;

/** What came of a request for a node's status. */
public sealed interface NodeStatusResult {
    /** Returns a part of the response. It is empty if the node has left it out, or has not responded. */
    default <P extends Message> P part(Class<P> type) {
        return (this instanceof Answered answered ? answered.parts() : StatusParts.EMPTY).get(type);
    }

    /**
     * The node responded.
     *
     * @param askedAtMs when the request was sent, by this machine's clock
     * @param answeredAtMs when the response had arrived, by this machine's clock
     */
    record Answered(StatusParts parts, long askedAtMs, long answeredAtMs) implements NodeStatusResult {
        public NodeStatusResponse status() {
            return parts.node();
        }

        /**
         * How far the node's clock is ahead of this machine's, negative if it is behind; the error is at most half of
         * {@link #roundTripMs}.
         */
        public long clockAheadMs() {
            return status().getWallClockMs() - (askedAtMs + (answeredAtMs - askedAtMs) / 2);
        }

        public long roundTripMs() {
            return answeredAtMs - askedAtMs;
        }
    }

    /** The node serves Kafka's requests but not this one: it is Apache Kafka. */
    record NotSupported() implements NodeStatusResult {}

    /**
     * The node did not respond.
     *
     * @param detail the cause as a part of a sentence, such as {@code "it accepts no connections"}; it may contain text
     * of the node
     */
    record NotAnswered(Reason reason, String detail) implements NodeStatusResult {}

    /** Why a node did not respond. */
    enum Reason {
        /** Its host name has no address. */
        UNKNOWN_HOST,
        /** No connection could be opened: the process is down, or the port is closed. */
        REFUSED,
        /** The deadline passed. */
        TIMED_OUT,
        /** The node or this client rejected the other's certificate or credentials. */
        AUTHENTICATION,
        /** The node closed the connection early; perhaps its listener has another security protocol. */
        DISCONNECTED
    }
}
