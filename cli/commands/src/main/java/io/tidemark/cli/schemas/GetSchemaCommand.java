package io.tidemark.cli.schemas;

import io.tidemark.cli.cluster.RegistryCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.registry.RegisteredVersion;
import io.tidemark.common.admin.registry.RegistryClient;
import io.tidemark.common.admin.registry.SchemaLines;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.JsonLines;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Prints a schema. Only its text goes to stdout, so that it can be saved, edited and registered. */
@Command(name = "get", aliases = "describe", description = "Prints the latest schema of a subject, another version, or the schema with an id.", footer = {
    "", "Examples:", "  tidemark schemas get orders-value > order.avsc",
    "  tidemark schemas get --id 7 --json"})
final class GetSchemaCommand extends RegistryCommand {

    @Parameters(paramLabel = "SUBJECT", arity = "0..1")
    private @Nullable String subject;

    @Mixin
    VersionOption version;

    @Option(names = "--id", paramLabel = "ID", description = "The id of the schema; a SUBJECT then only selects the context.")
    private @Nullable Integer id;

    @Option(names = "--json", description = "One JSON object, also with the id, the references, the metadata and the rules.")
    private boolean json;

    @Override
    protected int run(RegistryClient registry) throws CommandException {
        RegisteredVersion found = find(registry);
        if (json) {
            new JsonLines(out()).write(found);
            return 0;
        }
        err().println(ConsoleText
                .sanitize("Id " + found.id() + (found.subject().isEmpty() ? "" : ", " + found.name())
                        + (found.deleted() ? ", deleted" : "")));
        SchemaLines.attributes(found.definition()).forEach(err()::println);
        SchemaLines.text(found.definition()).forEach(out()::println);
        return 0;
    }

    private RegisteredVersion find(RegistryClient registry) throws CommandException {
        if (id != null && version.number != null)
            throw usageError("--version cannot be used with --id");
        if (id != null)
            return registry.findById(id, subject == null ? "" : subject)
                    .orElseThrow(() -> new CommandException("There is no schema with the id " + id));
        if (subject == null)
            throw usageError("Specify a subject, or --id");
        return registry.require(version.orLatest(subject));
    }
}
