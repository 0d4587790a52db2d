package io.tidemark.broker.net;

import io.tidemark.common.port.Clock;
import io.tidemark.common.wire.RequestDecoder;
import io.tidemark.common.wire.ResponseEncoder;
import java.util.function.Supplier;
import org.apache.kafka.common.message.ApiVersionsResponseData;

/**
 * The objects that the connections of one listener share.
 *
 * @param listenerName in capitals
 * @param clock for the detection of idle and slow connections
 * @param limits of one connection
 * @param memory of requests, of all connections of the node
 * @param unsent limits the responses in memory that are not read, of all connections of the node
 * @param decoder of requests
 * @param encoder of responses
 * @param listener handles the requests
 * @param counters of the node
 * @param unservedApiVersions creates the response to an ApiVersions request of a version that is not served
 * @param security encrypts the connections
 */
record ListenerContext(String listenerName, Clock clock, NetLimits limits, RequestMemory memory,
        ClientMemoryLimit unsent, RequestDecoder decoder, ResponseEncoder encoder, RequestListener listener,
        NetCounters counters, Supplier<ApiVersionsResponseData> unservedApiVersions,
        ListenerSecurity security) {
    /** Returns the same context with another receiver of the requests. */
    ListenerContext withListener(RequestListener other) {
        return new ListenerContext(listenerName, clock, limits, memory, unsent, decoder, encoder, other,
                counters, unservedApiVersions, security);
    }
}
