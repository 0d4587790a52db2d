package io.tidemark.cli.configs;

import io.tidemark.cli.CommandGroup;
import picocli.CommandLine.Command;

/** The parent of the commands about settings. */
@Command(name = "configs", description = "Shows and changes the settings of topics, brokers, groups and others.", subcommands = {
    ListConfigsCommand.class, DescribeConfigsCommand.class, SetConfigsCommand.class,
    UnsetConfigsCommand.class}, footer = {"", "Example:", "  tidemark configs describe --topic orders"})
public final class ConfigsCommand extends CommandGroup {}
