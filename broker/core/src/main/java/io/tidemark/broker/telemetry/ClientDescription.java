package io.tidemark.broker.telemetry;

import io.tidemark.broker.net.ClientSoftware;
import java.util.Map;
import org.apache.kafka.common.Uuid;

/**
 * What subscriptions can select a client by. Its texts are shortened.
 *
 * @param instanceId the id of one running client, which it keeps when it connects again
 * @param clientId its {@code client.id}; empty if it has none
 */
public record ClientDescription(Uuid instanceId, String clientId, ClientSoftware software, String address,
        int port) {
    public ClientDescription {
        clientId = PushedMetrics.shorten(clientId);
        software = new ClientSoftware(PushedMetrics.shorten(software.name()),
                PushedMetrics.shorten(software.version()));
    }

    ClientDescription withInstanceId(Uuid id) {
        return new ClientDescription(id, clientId, software, address, port);
    }

    /** Returns the properties by the names that the config {@code match} uses. */
    Map<String, String> properties() {
        return Map.of("client_instance_id", instanceId.toString(), "client_id", clientId,
                "client_software_name", software.name(), "client_software_version", software.version(),
                "client_source_address", address, "client_source_port", Integer.toString(port));
    }
}
