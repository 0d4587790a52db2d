package io.tidemark.broker.http;

import io.tidemark.broker.net.admission.ConnectionQuota;
import io.tidemark.broker.net.security.ConnectionSecurity;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.metadata.image.AccessImage;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.FaultHandler;
import io.tidemark.common.port.Randomness;
import java.net.InetAddress;
import java.util.function.Supplier;

/**
 * What the node provides to its HTTP listener. Thread-safe.
 *
 * @param security includes the stores of {@link HttpEndpoint#addTls}
 * @param access returns the newest SCRAM credentials
 * @param quota counts the connections of all listeners
 */
public record HttpEnvironment(NodeConfig config, Clock clock, Randomness randomness, FaultHandler faults,
        ConnectionSecurity security, Supplier<AccessImage> access, ConnectionQuota quota) {

    /** Logs a refused client, as the Kafka listeners do. */
    void logRefusal(String cause, InetAddress client, String sentence) {
        security.refusals().add("http: " + cause, client, "on http.listener, " + sentence);
    }
}
