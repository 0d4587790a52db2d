package io.tidemark.cli.schemas.transfer;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.registry.RegisteredVersion;
import io.tidemark.common.admin.registry.RestJson;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.admin.text.JsonLines.Inline;
import io.tidemark.common.admin.text.RawJson;
import io.tidemark.common.admin.text.TextFile;
import io.tidemark.common.text.LineReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * A {@link RegistryDump} as lines of JSON. The last line shows that the file is complete.
 *
 * <pre>
 * {"kind":"version","subject":"orders-value","version":1,"id":7,"deleted":false,"schemaType":"AVRO","schema":"..."}
 * {"kind":"settings","subject":"orders-value","settings":{"compatibility":"FULL","mode":"READONLY"}}
 * {"kind":"end"}
 * </pre>
 */
final class DumpFile {

    private record VersionLine(String kind, @Inline RegisteredVersion version) {}

    private record SettingsLine(String kind, String subject, RawJson settings) {}

    private record EndLine(String kind) {}

    private static final int MAX_LINE_BYTES = 16 << 20;

    private final RegistryDump dump = new RegistryDump(new LinkedHashMap<>(), new TreeMap<>());
    private boolean isComplete;

    private DumpFile() {}

    static void write(RegistryDump dump, PrintWriter out) {
        JsonLines lines = new JsonLines(out);
        dump.versions().values().forEach(each -> lines.write(new VersionLine("version", each)));
        dump.settings().forEach((scope, settings) -> lines
                .write(new SettingsLine("settings", scope, new RawJson(settings.toString()))));
        lines.write(new EndLine("end"));
    }

    /** Reads a file; {@code -} is stdin. */
    static RegistryDump read(Path file) throws CommandException {
        DumpFile parsed = new DumpFile();
        try (InputStream in = TextFile.open(file)) {
            LineReader lines = new LineReader(in, MAX_LINE_BYTES);
            for (byte[] line = lines.next(); line != null; line = lines.next()) {
                if (!LineReader.isBlank(line))
                    parsed.add(line, "Line " + lines.lineNumber() + " of " + file);
            }
        } catch (IOException e) {
            throw TextFile.failure(file, e);
        }
        if (!parsed.isComplete)
            throw new CommandException(
                    "'" + file + "' is incomplete: an export ends with the line {\"kind\":\"end\"}");
        return parsed.dump;
    }

    private void add(byte[] line, String place) throws CommandException, IOException {
        JsonNode json;
        try {
            json = RestJson.parse(line);
        } catch (JsonProcessingException e) {
            throw new CommandException(
                    place + " is not one complete JSON object in UTF-8, as 'schemas export' writes it", e);
        }
        String kind = json.path("kind").asText();
        isComplete = kind.equals("end");
        if (kind.equals("version") && RegisteredVersion.isComplete(json)) {
            RegisteredVersion version = RegisteredVersion.from(json);
            putOnce(dump.versions(), version.name(), version, place);
        } else if (kind.equals("settings") && json.path("subject").isTextual()
                && json.get("settings") instanceof ObjectNode settings) {
            putOnce(dump.settings(), json.path("subject").asText(), settings, place);
        } else if (!isComplete) {
            throw new CommandException(
                    place + " is neither a version nor settings, as 'schemas export' writes them");
        }
    }

    private static <K, V> void putOnce(Map<K, V> map, K key, V value, String place) throws CommandException {
        if (!map.computeIfAbsent(key, _ -> value).equals(value))
            throw new CommandException(place + " contradicts an earlier line about the same subject");
    }
}
