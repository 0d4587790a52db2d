package io.tidemark.controller.call;

import java.util.function.Consumer;

/** Checks whether a process listens on an address. */
@FunctionalInterface
public interface PortProbe {
    /** The result of a probe. */
    enum ProbeResult {
        /**
         * Nothing listens there: the connection was refused, or the host is unreachable. The
         * process, its container or its machine is gone.
         */
        REFUSED,
        /** The connection was accepted. */
        ACCEPTED,
        /** There was no result in time, or an inconclusive one. */
        UNKNOWN
    }

    /**
     * Connects, and closes the connection at once.
     *
     * @param callback called once with the result, on the controller's shard, after this method returned, within a
     *     bounded time
     */
    void probe(String host, int port, Consumer<ProbeResult> callback);
}
