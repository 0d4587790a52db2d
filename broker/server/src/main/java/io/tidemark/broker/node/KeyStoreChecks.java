package io.tidemark.broker.node;

import io.tidemark.broker.http.HttpEndpoint;
import io.tidemark.common.config.ConfigException;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.ListenerKeys;
import io.tidemark.controller.rpc.ConfiguredTls;
import java.io.IOException;
import java.util.List;

/** Loads the key stores and trust stores that a start would load. Binds no port, and contacts nothing. */
public final class KeyStoreChecks {
    private KeyStoreChecks() {}

    /** Throws the first problem, in the words of a start. */
    public static void run(NodeConfig config) throws ConfigException {
        try {
            if (config.roles().contains(NodeConfig.Role.BROKER))
                BrokerTls.load(config,
                        config.get(ListenerKeys.HTTP_LISTENER).isEmpty() ? null : HttpEndpoint.of(config));
            else
                ConfiguredTls.of(config);
        } catch (IOException e) {
            throw new ConfigException(List.of(String.valueOf(e.getMessage())));
        }
    }
}
