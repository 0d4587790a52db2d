package io.tidemark.cli.configs;

import io.tidemark.cli.Terminal;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.configs.SettingsEffect;
import java.io.PrintWriter;
import picocli.CommandLine.Option;

/** The option that a change of settings needs if it deletes data. */
public final class LossConfirmation {
    @Option(names = "--yes", description = "Confirm a change that deletes records, such as a lower retention.")
    private boolean isSure;

    /**
     * Prints the effect of a change that keeps less, and fails instead if it would delete data without the option.
     * Scripts that manage the retention of topics need none for a routine change.
     */
    public void check(ConfigChange change, ClusterClient clusterClient, boolean isDryRun, PrintWriter err)
            throws CommandException {
        SettingsEffect effect = change.effect(clusterClient);
        if (!effect.keepsLess())
            return;
        // If the cluster refuses the change, that is all that the operator needs to know.
        change.apply(clusterClient, true);
        boolean isConfirmed = isSure || (effect.isRoutine() && !Terminal.isIn());
        if (effect.losesData() && !isConfirmed && !isDryRun)
            throw new CommandException("Nothing was changed: " + effect.summary() + "; add --yes to confirm");
        err.println(effect.summary() + ".");
    }
}
