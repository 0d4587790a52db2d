package io.tidemark.cli.topics;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The parent of the commands about topics. */
@Command(name = "topics", description = "Creates, lists, describes, alters and deletes topics.", subcommands = {
    CreateTopicCommand.class,
    ListTopicsCommand.class, DescribeTopicsCommand.class, AlterTopicCommand.class,
    DeleteTopicsCommand.class}, footer = {"",
        "Example:",
        "  tidemark topics list"})
public final class TopicsCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    /** Called without a subcommand, which is an error. */
    @Override
    public Integer call() {
        throw new ParameterException(spec.commandLine(),
                "Specify a subcommand: create, list, describe, alter or delete");
    }
}
