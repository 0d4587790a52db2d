package io.tidemark.controller.node;

import io.tidemark.common.access.AuthorizerPlugin;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.PluginLoader;
import io.tidemark.controller.service.PolicyPlugins;
import java.io.IOException;
import java.util.Optional;

/** The plug-ins of a controller. */
record ControllerPlugins(Optional<AuthorizerPlugin> authorizer, PolicyPlugins policies) {
    /** Starts those that the file names. Blocks. */
    static ControllerPlugins start(NodeConfig config, ControllerNode.Environment environment,
            String clusterId) throws IOException {
        PluginLoader loader = new PluginLoader(config, environment.clock(), environment.faults(),
                environment.stop());
        return new ControllerPlugins(AuthorizerPlugin.start(loader, NodeConfig.Role.CONTROLLER, clusterId),
                new PolicyPlugins(loader));
    }

    void close() {
        authorizer.ifPresent(AuthorizerPlugin::close);
        policies.close();
    }
}
