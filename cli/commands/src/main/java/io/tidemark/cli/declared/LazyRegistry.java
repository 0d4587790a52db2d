package io.tidemark.cli.declared;

import io.tidemark.cli.cluster.ConnectionOptions;
import io.tidemark.cli.cluster.RegistryOption;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.reconcile.Reconciler.RegistrySource;
import io.tidemark.common.admin.registry.RegistryClient;
import org.jspecify.annotations.Nullable;

/** Creates the registry's client at its first use, since most runs need none. */
final class LazyRegistry implements RegistrySource, AutoCloseable {
    private final RegistryOption option;
    private final ConnectionOptions connection;
    private @Nullable RegistryClient client;

    LazyRegistry(RegistryOption option, ConnectionOptions connection) {
        this.option = option;
        this.connection = connection;
    }

    @Override
    public RegistryClient get() throws CommandException {
        if (client == null)
            client = option.open(connection);
        return client;
    }

    @Override
    public void close() {
        if (client != null)
            client.close();
    }
}
