package io.tidemark.cli.clients;

import io.tidemark.cli.CommandGroup;
import picocli.CommandLine.Command;

/** The parent of the commands about clients. */
@Command(name = "clients", description = "Lists the connected clients, why they fail, and who uses a topic; disconnects them.", subcommands = {
    ListClientsCommand.class, DisconnectClientsCommand.class}, footer = {
        "", "Example:", "  tidemark clients list --troubled"})
public final class ClientsCommand extends CommandGroup {}
