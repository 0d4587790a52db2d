package io.tidemark.cli.groups;

import io.tidemark.cli.CommandGroup;
import picocli.CommandLine.Command;

/** The parent of the commands about groups. */
@Command(name = "groups", description = "Lists, describes, resets and deletes consumer groups, share groups and streams groups.", subcommands = {
    ListGroupsCommand.class, DescribeGroupCommand.class, ResetGroupCommand.class,
    ExportOffsetsCommand.class, DeleteOffsetsCommand.class, DeleteGroupCommand.class,
    RedriveCommand.class}, footer = {"",
        "Example:", "  tidemark groups describe billing"})
public final class GroupsCommand extends CommandGroup {}
