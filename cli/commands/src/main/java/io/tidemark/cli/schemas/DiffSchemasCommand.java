package io.tidemark.cli.schemas;

import io.tidemark.cli.Converters;
import io.tidemark.cli.cluster.RegistryCommand;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.registry.LineDiff;
import io.tidemark.common.admin.registry.RegisteredVersion;
import io.tidemark.common.admin.registry.RegistryClient;
import io.tidemark.common.admin.registry.SchemaDefinition;
import io.tidemark.common.admin.registry.SchemaLines;
import io.tidemark.common.admin.registry.SchemaLinker;
import io.tidemark.common.admin.registry.VersionName;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.schema.ParsedSchema;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows how two schemas differ, apart from their layout. */
@Command(name = "diff", description = "Shows what the latest version of a subject changed, or another version, or what a file would change.", footer = {
    "", "Examples:", "  tidemark schemas diff orders-value --from 1 --to 3",
    "  tidemark schemas diff orders-value order.avsc"})
final class DiffSchemasCommand extends RegistryCommand {

    /** For a file, {@code to} is null. */
    private record SchemaDiffJson(String subject, int from, @Nullable Integer to, List<String> lines) {}

    @Parameters(index = "0", paramLabel = "SUBJECT")
    private String subject;

    @Parameters(index = "1", arity = "0..1", paramLabel = "FILE", description = "The new schema; - is stdin.")
    private @Nullable Path file;

    @Option(names = "--from", paramLabel = "N", converter = Converters.ToSchemaVersion.class, description = "The old version (default: the one before the new schema).")
    private @Nullable Integer from;

    @Option(names = "--to", paramLabel = "N", converter = Converters.ToSchemaVersion.class, description = "The new version (default: latest).")
    private @Nullable Integer to;

    @Mixin
    SchemaFileOptions fileOptions;

    @Option(names = "--json", description = "One JSON object: subject, from, to, lines.")
    private boolean json;

    @Override
    protected int run(RegistryClient registry) throws CommandException {
        if (file != null && to != null)
            throw usageError("--to cannot be used with a file, which is the new schema");
        SchemaDiffJson diff = file == null ? ofVersions(registry) : ofFile(registry, file);
        if (json) {
            new JsonLines(out()).write(diff);
        } else if (diff.lines().isEmpty()) {
            println("No differences");
        } else {
            println("--- " + name(diff.from()));
            println("+++ " + (file == null ? name(diff.to()) : file));
            diff.lines().forEach(out()::println);
        }
        return 0;
    }

    private SchemaDiffJson ofVersions(RegistryClient registry) throws CommandException {
        RegisteredVersion after = registry.require(name(to));
        RegisteredVersion before = registry.require(name(from != null ? from : previous(registry, after)));
        return new SchemaDiffJson(subject, before.version(), after.version(),
                LineDiff.of(lines(registry, before.definition()), lines(registry, after.definition())));
    }

    private int previous(RegistryClient registry, RegisteredVersion version) throws CommandException {
        return registry.versions(subject, false).reversed().stream().filter(each -> each < version.version())
                .findFirst()
                .orElseThrow(() -> new CommandException(
                        "There is no version before " + version.name() + "; name a file to compare it with"));
    }

    private SchemaDiffJson ofFile(RegistryClient registry, Path path) throws CommandException {
        RegisteredVersion version = registry.require(name(from));
        SchemaDefinition before = version.definition();
        SchemaDefinition read = fileOptions.read(path, subject, registry);
        // A new version inherits the metadata and the rules.
        SchemaDefinition after = new SchemaDefinition(read.schemaType(), read.references(), before.metadata(),
                before.ruleSet(), read.schema());
        return new SchemaDiffJson(subject, version.version(), null,
                LineDiff.of(lines(registry, before), lines(registry, after)));
    }

    private List<String> lines(RegistryClient registry, SchemaDefinition schema) throws CommandException {
        ParsedSchema parsed = SchemaLinker.parse(subject, schema, registry::find);
        List<String> lines = new ArrayList<>(SchemaLines.attributes(schema));
        lines.addAll(SchemaLines.text(
                schema.withText(fileOptions.normalize ? parsed.normalizedText() : parsed.canonicalText())));
        return lines;
    }

    private VersionName name(@Nullable Integer number) {
        return new VersionName(subject, number == null ? VersionName.LATEST : number);
    }
}
