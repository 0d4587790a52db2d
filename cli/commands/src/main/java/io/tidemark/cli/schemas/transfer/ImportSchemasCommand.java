package io.tidemark.cli.schemas.transfer;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tidemark.cli.GracefulShutdown;
import io.tidemark.cli.Progress;
import io.tidemark.cli.StopSignal;
import io.tidemark.cli.cluster.RegistryCommand;
import io.tidemark.cli.schemas.transfer.ImportPlan.SettingsChoice;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.registry.RegistryClient;
import io.tidemark.common.admin.registry.SettingsClient;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.system.SystemClock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Copies an export or another registry into the registry. */
@Command(name = "import", description = "Copies the versions and settings of an export, or of a running registry, and keeps their ids. "
        + "Changes nothing if there is a conflict. Run again, it copies what is missing.", footer = {"",
            "Examples:",
            "  tidemark schemas import schemas.jsonl",
            "  tidemark schemas import --from http://old-registry:8081 --dry-run"})
public final class ImportSchemasCommand extends RegistryCommand {

    private record ImportJson(int added, int present, int softDeleted, int settings, List<String> conflicts,
            boolean dryRun, List<String> unparsed) {}

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_SHOWN_CONFLICTS = 20;

    @Parameters(paramLabel = "FILE", arity = "0..1", description = "What 'schemas export' has printed; - is stdin.")
    private @Nullable Path file;

    @Option(names = "--from", paramLabel = "URL[,..]", description = "The registry to read, Tidemark's or Confluent's.")
    private @Nullable String from;

    @Option(names = "--from-config", paramLabel = "FILE", description = "Client properties with the login and the stores for --from; --command-config does not apply to it.")
    private @Nullable Path fromConfig;

    @Option(names = "--settings", paramLabel = "CHOICE", description = "Where a setting here differs from the source's: refuse the import, keep it or replace it (default: refuse).")
    private SettingsChoice choice = SettingsChoice.REFUSE;

    @Option(names = "--dry-run", description = "Only look for conflicts, and show what would change.")
    private boolean isDryRun;

    @Option(names = "--json", description = "One JSON object: added, present, softDeleted, settings, conflicts, dryRun, unparsed.")
    private boolean json;

    @Override
    protected int run(RegistryClient registry) throws CommandException {
        RegistryDump source = readSource();
        ImportPlan plan = new ImportPlan(source, RegistryDump.read(registry, source.scopes()), choice);
        if (plan.conflicts.isEmpty() && !isDryRun)
            execute(registry, plan);
        ImportJson result = new ImportJson(plan.additions.size(),
                source.versions().size() - plan.additions.size(),
                plan.deletions.size(), plan.settings.values().stream().mapToInt(ObjectNode::size).sum(),
                plan.conflicts,
                isDryRun || !plan.conflicts.isEmpty(),
                plan.unparsed.entrySet().stream().map(each -> each.getKey() + ": " + each.getValue())
                        .toList());
        if (json)
            new JsonLines(out()).write(result);
        else
            print(result);
        out().flush();
        if (!plan.conflicts.isEmpty())
            throw new CommandException("Nothing was imported, because of "
                    + ConsoleText.count(plan.conflicts.size(), "conflict"));
        warn(plan, result.unparsed());
        return 0;
    }

    private void warn(ImportPlan plan, List<String> unparsed) {
        if (!unparsed.isEmpty())
            err().println(
                    "Tidemark cannot parse %s. Clients get the text by its id, but Tidemark cannot validate or compare with it:"
                            .formatted(ConsoleText.count(unparsed.size(), "version")));
        unparsed.stream().limit(MAX_SHOWN_CONFLICTS)
                .forEach(each -> err().println(ConsoleText.sanitize("  " + each)));
        if (unparsed.size() > MAX_SHOWN_CONFLICTS)
            err().println("  ... --json lists all of them");
        plan.closedScopes().forEach((scope, mode) -> err().println(ConsoleText.sanitize(
                "The mode of %s %s %s, which refuses new schemas; 'tidemark schemas config' changes it"
                        .formatted(SettingsClient.describe(scope), isDryRun ? "would be" : "is", mode))));
    }

    private RegistryDump readSource() throws CommandException {
        if (file != null && from == null && fromConfig == null)
            return DumpFile.read(file);
        if (file != null || from == null)
            throw usageError("Specify either a file, or --from and perhaps --from-config");
        try (RegistryClient source = RegistryClient.ofSource(from, fromConfig)) {
            return RegistryDump.read(source, Set.of());
        }
    }

    /** After Ctrl-C the hook reports the state, since the process ends with it even if the registry hangs. */
    private void execute(RegistryClient registry, ImportPlan plan) throws CommandException {
        StopSignal stop = new StopSignal();
        StopSignal ended = new StopSignal();
        ImportRun run = new ImportRun(registry, plan, stop);
        Runnable interrupt = () -> {
            stop.request();
            ended.await(STOP_TIMEOUT);
            err().println(ConsoleText.sanitize(run.state()));
        };
        try (GracefulShutdown _ = new GracefulShutdown(interrupt, Duration.ZERO);
                Progress progress = new Progress(err(), SystemClock.INSTANCE)) {
            run.run(progress);
        } finally {
            ended.request();
        }
    }

    private void print(ImportJson result) {
        result.conflicts().stream().limit(MAX_SHOWN_CONFLICTS).forEach(this::println);
        if (result.conflicts().size() > MAX_SHOWN_CONFLICTS)
            println("... --json lists all conflicts");
        if (result.conflicts().isEmpty())
            println("%s %s, %s and %s; %s already here".formatted(isDryRun ? "This would import" : "Imported",
                    ConsoleText.count(result.added(), "version"),
                    ConsoleText.count(result.softDeleted(), "deletion"),
                    ConsoleText.count(result.settings(), "setting"),
                    ConsoleText.count(result.present(), "version")));
    }
}
