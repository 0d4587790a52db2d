package io.tidemark.cli.configs;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The parent of the commands about settings. */
@Command(name = "configs", description = "Shows and changes the settings of topics, brokers, groups and others.", subcommands = {
    ListConfigsCommand.class, DescribeConfigsCommand.class, SetConfigsCommand.class,
    UnsetConfigsCommand.class}, footer = {"", "Example:", "  tidemark configs describe --topic orders"})
public final class ConfigsCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    /** Called without a subcommand, which is an error. */
    @Override
    public Integer call() {
        throw new ParameterException(spec.commandLine(),
                "Specify a subcommand: list, describe, set or unset");
    }
}
