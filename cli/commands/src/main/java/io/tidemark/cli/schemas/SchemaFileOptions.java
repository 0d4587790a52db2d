package io.tidemark.cli.schemas;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.registry.RegistryClient;
import io.tidemark.common.admin.registry.SchemaCandidate;
import io.tidemark.common.admin.registry.SchemaDefinition;
import io.tidemark.common.admin.registry.SchemaDefinition.NamedReference;
import io.tidemark.common.admin.registry.SchemaFile;
import io.tidemark.common.admin.registry.VersionName;
import io.tidemark.common.schema.SchemaType;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that say how to read the file of a schema. */
final class SchemaFileOptions {

    @Option(names = "--type", paramLabel = "TYPE", description = "avro, protobuf or json (default: by the file's name and content, else the subject's).")
    private @Nullable SchemaType type;

    @Option(names = "--reference", paramLabel = "NAME=SUBJECT[:VERSION]", description = "The schema that a type name, an import or a $ref stands for; may be repeated.")
    private Map<String, String> references = Map.of();

    @Option(names = "--normalize", description = "Ignore differences in order and spelling that have no meaning.")
    boolean normalize;

    /** Reads a schema for a subject; the file {@code -} is stdin. */
    SchemaDefinition read(Path file, String subject, RegistryClient registry) throws CommandException {
        String text = SchemaFile.text(file);
        Optional<String> typeName = Optional.ofNullable(type)
                .or(() -> SchemaFile.detect(file.toString(), text))
                .map(SchemaType::name);
        if (typeName.isEmpty())
            typeName = registry.find(new VersionName(subject, VersionName.LATEST))
                    .map(each -> each.definition().schemaType());
        List<NamedReference> resolved = SchemaCandidate.references(registry, subject, references);
        return new SchemaDefinition(typeName.orElseThrow(() -> new CommandException(
                "The type of the schema in '" + file + "' is unclear; add --type avro, protobuf or json")),
                resolved, null, null, text);
    }
}
