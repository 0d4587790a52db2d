package io.tidemark.cli.features;

import io.tidemark.cli.CommandGroup;
import picocli.CommandLine.Command;

/** The parent of the commands about features. */
@Command(name = "features", description = "Shows and changes the levels of the cluster's features, which new versions raise.", subcommands = {
    DescribeFeaturesCommand.class, UpgradeFeaturesCommand.class, DowngradeFeaturesCommand.class}, footer = {
        "", "Example:", "  tidemark features describe"})
public final class FeaturesCommand extends CommandGroup {}
