package io.tidemark.deploy.metadata;

import io.tidemark.cli.quorum.QuorumCommand;
import picocli.CommandLine.Command;

/** {@code tidemark quorum}, with the subcommand that needs a node's files. */
@Command(name = "quorum", subcommands = RecoverCommand.class)
public final class OfflineQuorumCommand extends QuorumCommand {}
