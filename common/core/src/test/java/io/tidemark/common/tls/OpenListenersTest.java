package io.tidemark.common.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.config.NodeConfigs;
import java.util.List;
import org.junit.jupiter.api.Test;

class OpenListenersTest {
    private static final String TRUST = "ssl.truststore.location=/tls/ca.p12";

    @Test
    void anOpenListenerBesideOneWithLoginsIsReported() {
        assertThat(warnings(TRUST, "listener.name.clients.ssl.client.auth=required")).singleElement()
                .asString()
                .startsWith("The listener BROKERS admits anyone");
    }

    @Test
    void clientCertificatesWithoutATrustStoreAreReported() {
        assertThat(warnings("ssl.client.auth=required", "listener.name.brokers." + TRUST)).singleElement()
                .asString()
                .startsWith("The listener CLIENTS accepts client certificates of all authorities");
    }

    @Test
    void consistentSettingsAreNotReported() {
        assertThat(warnings(TRUST, "ssl.client.auth=required")).isEmpty();
        assertThat(warnings()).as("encryption alone").isEmpty();
    }

    private static List<String> warnings(String... settings) {
        return new OpenListeners(NodeConfigs.of("process.roles=broker", "node.id=1",
                "controller.quorum.voters=9@127.0.0.1:9",
                "controller.listener.names=CONTROLLER", "log.dirs=/data",
                "listeners=CLIENTS://127.0.0.1:0,BROKERS://127.0.0.1:0", "inter.broker.listener.name=BROKERS",
                "listener.security.protocol.map=CLIENTS:SSL,BROKERS:SSL,CONTROLLER:PLAINTEXT",
                String.join("\n", settings))).warnings();
    }
}
