package io.tidemark.broker.peer;

import java.util.function.Consumer;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/** Sends requests to the brokers of the cluster, including this one. Safe on any thread. */
@FunctionalInterface
public interface Peers {
    /**
     * Sends a request to a broker, without retries.
     *
     * @param timeoutMs how long to wait for the response. It must be long enough for a healthy broker: one that has
     *     sent no response at all in that time is taken for dead, and all other requests on the same connection fail
     *     too
     * @param callback called once, on any thread, with the response, or with null if there was none; then it is not
     *     known whether the broker has processed the request
     */
    void send(int brokerId, short version, ApiMessage request, int timeoutMs,
            Consumer<@Nullable ApiMessage> callback);
}
