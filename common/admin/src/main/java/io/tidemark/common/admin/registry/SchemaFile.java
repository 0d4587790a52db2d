package io.tidemark.common.admin.registry;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.text.TextFile;
import io.tidemark.common.schema.SchemaLimits;
import io.tidemark.common.schema.SchemaType;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the file of a schema, and finds out its type. */
public final class SchemaFile {
    private static final int MAX_FILE_BYTES = 4 * SchemaLimits.MAX_TEXT_CHARS;
    private static final Pattern STRING_OR_COMMENT = Pattern.compile(
            "\"(?:[^\"\\\\]++|\\\\.)*+\"?|'(?:[^'\\\\]++|\\\\.)*+'?|//[^\\n]*+|/\\*.*?(?:\\*/|\\z)",
            Pattern.DOTALL);

    private SchemaFile() {}

    public static String text(Path file) throws CommandException {
        // The registry stores no comments, so their encoding does not matter.
        String text = TextFile.read(file, MAX_FILE_BYTES, SchemaFile::withoutComments);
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
    public static Optional<SchemaType> detect(String fileName, String text) {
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
