package io.tidemark.deploy.security;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The parent of the commands that make a cluster's certificates and configuration. */
@Command(name = "security", description = "Creates certificates, the administrator and the nodes' configuration for a cluster "
        + "with TLS on all connections.", subcommands = {
            InitSecurityCommand.class, RenewCertificatesCommand.class,
            ListCertificatesCommand.class}, footer = {"",
                "Example:", "  tidemark security init kafka-1 kafka-2 kafka-3"})
public final class SecurityCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    /** Called without a subcommand, which is an error. */
    @Override
    public Integer call() {
        throw new ParameterException(spec.commandLine(), "Specify a subcommand: init, renew or list");
    }
}
