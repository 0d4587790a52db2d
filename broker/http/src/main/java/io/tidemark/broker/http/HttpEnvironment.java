package io.tidemark.broker.http;

import io.tidemark.broker.net.admission.ConnectionQuota;
import io.tidemark.broker.net.security.ClientAudit;
import io.tidemark.broker.net.security.ConnectionSecurity;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.metadata.image.AccessImage;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.FaultHandler;
import io.tidemark.common.port.Randomness;
import io.tidemark.common.sasl.Objection;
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

    static final String NO_LOGIN = "no login";

    /** Logs a refused client, as the Kafka listeners do. */
    void logRefusal(String cause, InetAddress client, String sentence) {
        logRefusal(new Objection(cause, sentence), client);
    }

    void logRefusal(Objection objection, InetAddress client) {
        security.refusals().add("http: " + objection.kind(), client,
                "on http.listener, " + objection.sentence());
        // Many clients send their password only after they were asked for it.
        if (!objection.kind().equals(NO_LOGIN))
            security.audit().onFailedLogin(objection, client, ClientAudit.HTTP_LOGIN);
    }
}
