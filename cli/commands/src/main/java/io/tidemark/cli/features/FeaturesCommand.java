package io.tidemark.cli.features;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The parent of the commands about features. */
@Command(name = "features", description = "Shows and changes the levels of the cluster's features, which new versions raise.", subcommands = {
    DescribeFeaturesCommand.class, UpgradeFeaturesCommand.class, DowngradeFeaturesCommand.class}, footer = {
        "", "Example:", "  tidemark features describe"})
public final class FeaturesCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    /** Called without a subcommand, which is an error. */
    @Override
    public Integer call() {
        throw new ParameterException(spec.commandLine(),
                "Specify a subcommand: describe, upgrade or downgrade");
    }
}
