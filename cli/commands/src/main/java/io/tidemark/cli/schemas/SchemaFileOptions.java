package io.tidemark.cli.schemas;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.registry.RegistryClient;
import io.tidemark.common.admin.registry.RestJson;
import io.tidemark.common.admin.registry.SchemaCandidate;
import io.tidemark.common.admin.registry.SchemaDefinition;
import io.tidemark.common.admin.registry.SchemaDefinition.NamedReference;
import io.tidemark.common.admin.registry.VersionName;
import io.tidemark.common.admin.text.TextFile;
import io.tidemark.common.schema.SchemaLimits;
import io.tidemark.common.schema.SchemaType;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that say how to read the file of a schema. */
final class SchemaFileOptions {

    private static final int MAX_FILE_BYTES = 4 * SchemaLimits.MAX_TEXT_CHARS;
    private static final Pattern STRING_OR_COMMENT = Pattern.compile(
            "\"(?:[^\"\\\\]++|\\\\.)*+\"?|'(?:[^'\\\\]++|\\\\.)*+'?|//[^\\n]*+|/\\*.*?(?:\\*/|\\z)",
            Pattern.DOTALL);

    @Option(names = "--type", paramLabel = "TYPE", description = "avro, protobuf or json (default: by the file's name and content, else the subject's).")
    private @Nullable SchemaType type;

    @Option(names = "--reference", paramLabel = "NAME=SUBJECT[:VERSION]", description = "The schema that a type name, an import or a $ref stands for; may be repeated.")
    private Map<String, String> references = Map.of();

    @Option(names = "--normalize", description = "Ignore differences in order and spelling that have no meaning.")
    boolean normalize;

    /** Reads a schema for a subject; the file {@code -} is stdin. */
    SchemaDefinition read(Path file, String subject, RegistryClient registry) throws CommandException {
        String text = text(file);
        Optional<String> typeName = Optional.ofNullable(type).or(() -> detect(file.toString(), text))
                .map(SchemaType::name);
        if (typeName.isEmpty())
            typeName = registry.find(new VersionName(subject, VersionName.LATEST))
                    .map(each -> each.definition().schemaType());
        List<NamedReference> resolved = SchemaCandidate.references(registry, subject, references);
        return new SchemaDefinition(typeName.orElseThrow(() -> new CommandException(
                "The type of the schema in '" + file + "' is unclear; add --type avro, protobuf or json")),
                resolved, null, null, text);
    }

    private static String text(Path file) throws CommandException {
        // The registry stores no comments, so their encoding does not matter.
        String text = TextFile.read(file, MAX_FILE_BYTES, SchemaFileOptions::withoutComments);
        if (text.isBlank())
            throw new CommandException("'" + file + "' is empty");
        return text;
    }

    private static String withoutComments(String text) {
        return STRING_OR_COMMENT.matcher(text)
                .replaceAll(token -> token.group().startsWith("/") ? " "
                        : Matcher.quoteReplacement(token.group()));
    }

    /** Files named {@code .json} hold Avro too, and a text such as {@code {"type":"string"}} is valid in both. */
    static Optional<SchemaType> detect(String fileName, String text) {
        String name = fileName.toLowerCase(Locale.ROOT);
        if (name.endsWith(".avsc"))
            return Optional.of(SchemaType.AVRO);
        if (name.endsWith(".proto") || withoutComments(text).stripLeading().startsWith("syntax"))
            return Optional.of(SchemaType.PROTOBUF);
        try {
            JsonNode json = RestJson.parse(text.getBytes(StandardCharsets.UTF_8));
            String kind = json.path("type").asText();
            if (json.isTextual() || json.isArray() || kind.matches("record|enum|fixed"))
                return Optional.of(SchemaType.AVRO);
            return json.has("$schema") || kind.equals("object") ? Optional.of(SchemaType.JSON)
                    : Optional.empty();
        } catch (IOException notJson) {
            return Optional.empty();
        }
    }
}
