package io.tidemark.deploy.security;

import io.tidemark.cli.CommandGroup;
import picocli.CommandLine.Command;

/** The parent of the commands that make a cluster's certificates and configuration. */
@Command(name = "security", description = "Creates certificates, the administrator and the nodes' configuration for a cluster "
        + "with TLS on all connections.", subcommands = {
            InitSecurityCommand.class, RenewCertificatesCommand.class,
            ListCertificatesCommand.class}, footer = {"",
                "Example:", "  tidemark security init kafka-1 kafka-2 kafka-3"})
public final class SecurityCommand extends CommandGroup {}
