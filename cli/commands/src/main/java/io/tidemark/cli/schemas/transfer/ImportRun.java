package io.tidemark.cli.schemas.transfer;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tidemark.cli.Progress;
import io.tidemark.cli.StopSignal;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.registry.RegisteredVersion;
import io.tidemark.common.admin.registry.RegistryClient;
import io.tidemark.common.admin.registry.SettingsClient;
import io.tidemark.common.admin.registry.VersionName;
import io.tidemark.common.admin.text.ConsoleText;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Carries out a plan. Only one subject at a time is in IMPORT mode, so the others keep accepting schemas. */
final class ImportRun {

    private final RegistryClient registry;
    private final ImportPlan plan;
    private final StopSignal stop;
    /** The subject that may be in IMPORT mode. A shutdown hook reads it too. */
    private volatile @Nullable String importing;
    private volatile int added;

    ImportRun(RegistryClient registry, ImportPlan plan, StopSignal stop) {
        this.registry = registry;
        this.plan = plan;
        this.stop = stop;
    }

    void run(Progress progress) throws CommandException {
        try {
            for (String subject : plan.unfinished) {
                importing = subject;
                leaveImportMode();
            }
            for (int at = 0; at < plan.additions.size(); at++) {
                add(plan.additions.get(at));
                added = at + 1;
                progress.update(count());
            }
            leaveImportMode();
            for (VersionName each : plan.deletions)
                client().delete(each, false);
            for (Map.Entry<String, ObjectNode> each : plan.settings.entrySet())
                client().settings().update(each.getKey(), each.getValue(), true);
        } catch (CommandException e) {
            throw abort(e);
        }
    }

    private void add(RegisteredVersion version) throws CommandException {
        try {
            if (!version.subject().equals(importing)) {
                leaveImportMode();
                importing = version.subject();
                client().settings().setMode(version.subject(), SettingsClient.IMPORT, true);
            }
            client().importVersion(version, plan.unparsed.containsKey(version.name()));
            if (version.deleted())
                registry.delete(version.name(), false);
        } catch (CommandException e) {
            throw new CommandException("Failed to import " + version.name() + ": " + e.getMessage(), e);
        }
    }

    /** Returns the client for the next change, unless the run is to stop. */
    private RegistryClient client() throws CommandException {
        if (stop.isRequested())
            throw new CommandException("Interrupted");
        return registry;
    }

    private void leaveImportMode() throws CommandException {
        String subject = importing;
        if (subject == null)
            return;
        String mode = plan.lastingMode(subject);
        if (mode == null)
            registry.settings().removeMode(subject);
        else
            registry.settings().setMode(subject, mode, true);
        importing = null;
    }

    private CommandException abort(CommandException cause) {
        try {
            leaveImportMode();
        } catch (CommandException e) {
            cause.addSuppressed(e);
        }
        return new CommandException(cause.getMessage() + "; " + state(), cause);
    }

    /** Says what an unfinished run leaves behind. Safe on any thread. */
    String state() {
        String subject = importing;
        return count() + (subject == null ? "" : ", and '" + subject + "' may still be in IMPORT mode")
                + "; run the same command again to finish";
    }

    private String count() {
        return ConsoleText.number(added) + " of " + ConsoleText.count(plan.additions.size(), "version")
                + " imported";
    }
}
