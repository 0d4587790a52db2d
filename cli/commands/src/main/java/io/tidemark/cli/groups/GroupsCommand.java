package io.tidemark.cli.groups;

import io.tidemark.cli.redrive.RedriveCommand;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The parent of the commands about groups. */
@Command(name = "groups", description = "Lists, describes, resets and deletes consumer groups, share groups and streams groups.", subcommands = {
    ListGroupsCommand.class, DescribeGroupCommand.class, ResetGroupCommand.class,
    ExportOffsetsCommand.class, DeleteOffsetsCommand.class, DeleteGroupCommand.class,
    RedriveCommand.class}, footer = {"",
        "Example:", "  tidemark groups describe billing"})
public final class GroupsCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    /** Called without a subcommand, which is an error. */
    @Override
    public Integer call() {
        throw new ParameterException(spec.commandLine(),
                "Specify a subcommand: list, describe, reset, export, delete-offsets, delete or redrive");
    }
}
