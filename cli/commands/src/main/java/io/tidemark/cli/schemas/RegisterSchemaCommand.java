package io.tidemark.cli.schemas;

import io.tidemark.cli.cluster.RegistryCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.registry.RegisteredVersion;
import io.tidemark.common.admin.registry.RegistryClient;
import io.tidemark.common.admin.registry.SchemaCandidate;
import io.tidemark.common.admin.registry.SchemaDefinition;
import io.tidemark.common.admin.text.JsonLines;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Adds a version to a subject. */
@Command(name = "register", aliases = "create", description = "Makes a schema the next version of a subject, unless a version has it already.", footer = {
    "", "Examples:", "  tidemark schemas register orders-value order.avsc",
    "  tidemark schemas register bills-value bill.proto --reference money.proto=money"})
final class RegisterSchemaCommand extends RegistryCommand {

    /** A dry run has no number and no id for a new version. */
    private record RegistrationJson(String subject, @Nullable Integer version, @Nullable Integer id,
            boolean existed) {}

    @Parameters(index = "0", paramLabel = "SUBJECT", description = "For the values of a topic, TOPIC-value.")
    private String subject;

    @Parameters(index = "1", paramLabel = "FILE", description = "The schema; - is stdin.")
    private Path file;

    @Mixin
    SchemaFileOptions fileOptions;

    @Option(names = "--dry-run", description = "Only check the schema.")
    private boolean isDryRun;

    @Option(names = "--json", description = "One JSON object: subject, version, id, existed.")
    private boolean json;

    @Override
    protected int run(RegistryClient registry) throws CommandException {
        SchemaDefinition schema = fileOptions.read(file, subject, registry);
        List<Integer> before = registry.versions(subject, false);
        RegistrationJson result = (isDryRun ? check(registry, schema)
                : Optional.of(registry.register(subject, schema, fileOptions.normalize)))
                .map(each -> new RegistrationJson(subject, each.version(), each.id(),
                        before.contains(each.version())))
                .orElseGet(() -> new RegistrationJson(subject, null, null, false));
        if (json)
            new JsonLines(out()).write(result);
        else if (result.id() == null)
            println("This would register a new version of '" + subject + "'");
        else
            println("%s version %d of '%s', with id %d".formatted(
                    result.existed() ? "The schema is already" : "Registered",
                    result.version(), subject, result.id()));
        return 0;
    }

    /** Fails where a registration would, and returns the version that has the schema already. */
    private Optional<RegisteredVersion> check(RegistryClient registry, SchemaDefinition schema)
            throws CommandException {
        SchemaCandidate candidate = SchemaCandidate.check(registry, subject, schema, fileOptions.normalize);
        if (!candidate.objections().isEmpty())
            throw new CommandException(
                    "'" + subject + "' would refuse the schema: "
                            + String.join("; ", candidate.objections()));
        return candidate.existing();
    }
}
