package io.tidemark.common.tls;

import io.netty.handler.ssl.ClientAuth;
import io.tidemark.common.config.Listener;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.SecurityKeys;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/** Finds listeners with TLS that admit more clients than their settings suggest. Kafka accepts these settings too. */
record OpenListeners(NodeConfig config) {
    /** Returns a sentence for each. */
    List<String> warnings() {
        List<Listener> all = config.listeners().ofClients();
        boolean reliesOnLogins = config.get(SecurityKeys.AUTHORIZER_CLASS_NAME).isEmpty()
                && all.stream().anyMatch(this::authenticates);
        List<String> warnings = new ArrayList<>();
        for (Listener each : all) {
            if (each.protocol() != SecurityProtocol.SSL)
                continue;
            if (reliesOnLogins && !authenticates(each))
                warnings.add("The listener " + each.name()
                        + " admits anyone, although another one requires a login:"
                        + " set ssl.client.auth=required for it");
            if (settings(each).clientAuth() != ClientAuth.NONE && !settings(each).hasAuthorities())
                warnings.add("The listener " + each.name() + " accepts client certificates of all authorities"
                        + " that Java trusts: set ssl.truststore.location");
        }
        return warnings;
    }

    private boolean authenticates(Listener listener) {
        return switch (listener.protocol()) {
            case PLAINTEXT -> false;
            case SSL -> settings(listener).requiresCertificate();
            case SASL_PLAINTEXT, SASL_SSL -> true;
        };
    }

    private TlsSettings settings(Listener listener) {
        return TlsSettings.of(config, listener.name(), listener.protocol());
    }
}
