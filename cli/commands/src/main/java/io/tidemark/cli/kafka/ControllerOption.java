package io.tidemark.cli.kafka;

import io.tidemark.cli.cluster.ConnectionOptions;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The option {@code --bootstrap-controller}, of the tools that Kafka lets connect to controllers (KIP-919). */
public final class ControllerOption {
    @Option(names = "--bootstrap-controller", paramLabel = "HOST:PORT[,..]", description = "Connect to these controllers instead of brokers.")
    private @Nullable String controllers;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    public boolean isGiven() {
        return controllers != null;
    }

    /** Connects to the controllers if the option is given, and otherwise to brokers. */
    public ClusterClient connect(ConnectionOptions options) throws CommandException {
        if (controllers == null)
            return options.connect();
        if (options.namesServers())
            throw new ParameterException(spec.commandLine(),
                    "Specify either --bootstrap-server or --bootstrap-controller");
        return options.connectToControllers(controllers);
    }

    /** As {@link #connect}, but to brokers {@linkplain ConnectionOptions#connectForChange for a change}. */
    public ClusterClient connectForChange(ConnectionOptions options) throws CommandException {
        return isGiven() ? connect(options) : options.connectForChange();
    }
}
