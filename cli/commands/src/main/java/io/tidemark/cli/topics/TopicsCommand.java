package io.tidemark.cli.topics;

import io.tidemark.cli.CommandGroup;
import picocli.CommandLine.Command;

/** The parent of the commands about topics. */
@Command(name = "topics", description = "Creates, lists, describes, alters, deletes and undeletes topics.", subcommands = {
    CreateTopicCommand.class,
    ListTopicsCommand.class, DescribeTopicsCommand.class, AlterTopicCommand.class,
    DeleteTopicsCommand.class, UndeleteTopicCommand.class, PurgeTopicCommand.class}, footer = {"",
        "Example:",
        "  tidemark topics list"})
public final class TopicsCommand extends CommandGroup {}
