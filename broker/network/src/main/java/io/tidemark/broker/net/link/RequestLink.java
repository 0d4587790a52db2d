package io.tidemark.broker.net.link;

import io.tidemark.common.wire.PooledFetchRequest;
import java.util.function.Consumer;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * A connection for sending requests to another broker: a {@link BrokerLink}, or a simulated one. Responses arrive in
 * the order of the requests. Owned by one shard.
 */
public interface RequestLink {
    /** The version of the ApiVersions request that serves as a {@link #ping}. */
    short PING_VERSION = 0;

    /** Returns whether the connection is established. */
    boolean isConnected();

    /** Returns whether another request can be sent now. */
    boolean canSend();

    /**
     * Sends a request; {@link #canSend} must be true. If the connection turns out to be broken, it closes in a later task.
     *
     * @param request if it is a {@link PooledFetchRequest}, the link takes it over, and of its response only the records
     *     outlast the call
     * @param response is called with the response, unless the connection closes first. Records in the response are
     *     valid until the tasks have run that this call submits to the shard
     */
    void send(short version, ApiMessage request, Consumer<ApiMessage> response);

    /** As {@link #send}, for a request of which only the arrival and the time of the response matter. */
    default void ping(Runnable answered) {
        send(PING_VERSION, new ApiVersionsRequestData(), _ -> answered.run());
    }

    /** Closes the connection without calling its listener. */
    void close();
}
