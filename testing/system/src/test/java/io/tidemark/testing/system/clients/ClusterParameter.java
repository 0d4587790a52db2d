package io.tidemark.testing.system.clients;

import io.tidemark.testing.cluster.ServerCluster;
import java.util.function.Supplier;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.support.TypeBasedParameterResolver;

/** Passes the cluster of a test class to the methods of its nested classes. */
final class ClusterParameter extends TypeBasedParameterResolver<ServerCluster> {
    private final Supplier<ServerCluster> cluster;

    ClusterParameter(Supplier<ServerCluster> cluster) {
        this.cluster = cluster;
    }

    @Override
    public ServerCluster resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return cluster.get();
    }
}
