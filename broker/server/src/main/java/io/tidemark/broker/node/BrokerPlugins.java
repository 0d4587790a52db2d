package io.tidemark.broker.node;

import io.tidemark.broker.quota.QuotaPlugin;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.service.BrokerService;
import io.tidemark.common.access.AuthorizerPlugin;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.PluginLoader;
import java.io.IOException;
import java.util.Optional;

/** The plug-ins that a broker's requests pass. */
record BrokerPlugins(Optional<AuthorizerPlugin> authorizer,
        Optional<QuotaPlugin> quotas) implements BrokerService {
    /** Starts those that the file names, and waits until they are ready. */
    static BrokerPlugins start(NodeConfig config, NodeEnvironment environment, String clusterId,
            MetadataCache images) throws IOException {
        PluginLoader loader = new PluginLoader(config, environment.clock(), environment.faults(),
                environment.stop());
        return new BrokerPlugins(AuthorizerPlugin.start(loader, NodeConfig.Role.BROKER, clusterId),
                QuotaPlugin.start(loader, images));
    }

    @Override
    public void close() {
        authorizer.ifPresent(AuthorizerPlugin::close);
        quotas.ifPresent(QuotaPlugin::close);
    }
}
