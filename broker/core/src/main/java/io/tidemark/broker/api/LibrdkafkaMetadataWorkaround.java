package io.tidemark.broker.api;

import io.netty.util.AttributeKey;
import io.tidemark.broker.net.ClientConnection;

/**
 * Recognises the clients whose Metadata responses must list every registered broker. Since 2.10, librdkafka destroys a
 * broker that a response leaves out. If a transactional producer has cached that broker as a group's coordinator, its
 * {@code send_offsets_to_transaction} hangs, even after the broker is back.
 */
public final class LibrdkafkaMetadataWorkaround {
    /** Clients with this version of Metadata stop using a broker that the response leaves out. */
    private static final short FIRST_THAT_DROPS_BROKERS = 13;

    private static final AttributeKey<Boolean> IS_TRANSACTIONAL = AttributeKey.valueOf("isTransactional");

    private LibrdkafkaMetadataWorkaround() {}

    /** Records that a connection has sent a request of a transactional producer. */
    public static void markTransactional(ClientConnection connection) {
        connection.attribute(IS_TRANSACTIONAL).set(true);
    }

    /** Returns whether the response to this Metadata request must also list fenced and stale brokers. */
    public static boolean isNeededBy(ApiRequest<?> request) {
        String software = request.connection().identity().software().name();
        return request.version() >= FIRST_THAT_DROPS_BROKERS
                && (software.contains("rdkafka") || software.startsWith("confluent-kafka"))
                && request.connection().attribute(IS_TRANSACTIONAL).get() != null;
    }
}
