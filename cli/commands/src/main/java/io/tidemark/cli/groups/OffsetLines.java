package io.tidemark.cli.groups;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.TopicPartitions;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.admin.text.JsonLines.Inline;
import io.tidemark.common.admin.text.PartitionJson;
import io.tidemark.common.admin.text.TextFile;
import io.tidemark.common.text.SharedJson;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * A file of committed offsets: a JSON object a line, with {@code topic}, {@code partition} and {@code offset}. Reading
 * skips other fields, and takes {@link OffsetsCsv CSV} too.
 */
final class OffsetLines {
    private static final Pattern JSON_START = Pattern.compile("\\s*+[{\\[]");

    /** The bound on the offsets of one file. */
    static final int MAX_OFFSETS = 1_000_000;
    static final int MAX_FILE_BYTES = 256 << 20;

    private OffsetLines() {}

    static void write(Map<TopicPartition, OffsetAndMetadata> offsets, PrintWriter out) {
        record Line(@Inline PartitionJson partition, @Nullable Long offset) {}
        JsonLines lines = new JsonLines(out);
        offsets.entrySet().stream()
                .sorted(Map.Entry.comparingByKey(TopicPartitions.BY_NAME))
                .forEach(each -> lines.write(
                        new Line(PartitionJson.of(each.getKey()), DescribedGroup.offset(each.getValue()))));
    }

    /** Reads the offsets for a group. Only CSV can have those of others. */
    static Map<TopicPartition, Long> read(Path file, String group) throws CommandException {
        String text = TextFile.read(file, MAX_FILE_BYTES);
        return JSON_START.matcher(text).lookingAt() ? parseJson(file, text) : parseCsv(file, text, group);
    }

    private static Map<TopicPartition, Long> parseCsv(Path file, String text, String group)
            throws CommandException {
        Map<String, Map<TopicPartition, Long>> byGroup = OffsetsCsv.parse(text, group);
        if (!byGroup.isEmpty() && !byGroup.containsKey(group))
            throw new CommandException(ConsoleText.sanitize(
                    "%s has no offsets of the group '%s', but of '%s'; remove the column of groups to use those"
                            .formatted(file, group, Collections.min(byGroup.keySet()))));
        Map<TopicPartition, Long> offsets = byGroup.getOrDefault(group, Map.of());
        for (Map.Entry<TopicPartition, Long> each : offsets.entrySet()) {
            if (each.getKey().partition() < 0 || each.getValue() < 0)
                throw new CommandException(ConsoleText.sanitize(
                        file + " has a negative number for " + each.getKey()
                                + "; correct or remove its line"));
        }
        return offsets;
    }

    private static Map<TopicPartition, Long> parseJson(Path file, String text) throws CommandException {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        try (JsonParser json = SharedJson.STREAMS.createParser(text)) {
            for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
                // Tools such as PowerShell's ConvertTo-Json put the objects into an array.
                if (token != JsonToken.START_ARRAY && token != JsonToken.END_ARRAY)
                    readObject(json, offsets);
                if (offsets.size() > MAX_OFFSETS)
                    throw new IOException("it has more than " + MAX_OFFSETS + " offsets");
            }
            return offsets;
        } catch (IOException e) {
            throw new CommandException("Failed to read the offsets of " + file + " (" + reason(e)
                    + "); 'tidemark groups export' writes such a file", e);
        }
    }

    private static String reason(IOException e) {
        return e instanceof com.fasterxml.jackson.core.JsonProcessingException malformed
                ? "invalid JSON in line " + malformed.getLocation().getLineNr()
                : String.valueOf(e.getMessage());
    }

    private static void readObject(JsonParser json, Map<TopicPartition, Long> offsets) throws IOException {
        int line = json.currentLocation().getLineNr();
        String topic = null;
        int partition = -1;
        long offset = -1;
        if (json.currentToken() != JsonToken.START_OBJECT)
            throw new IOException("line " + line + " is not a JSON object");
        while (json.nextToken() != JsonToken.END_OBJECT) {
            String name = json.currentName();
            json.nextToken();
            switch (name) {
                case "topic" -> topic = json.getValueAsString();
                case "partition" -> partition = isWholeNumber(json) ? json.getValueAsInt(-1) : -1;
                case "offset" -> offset = isWholeNumber(json) ? json.getValueAsLong(-1) : -1;
                default -> json.skipChildren();
            }
        }
        if (topic == null || partition < 0 || offset < 0)
            throw new IOException("line " + line + " has no topic, partition and offset");
        Long earlier = offsets.put(new TopicPartition(topic, partition), offset);
        if (earlier != null && earlier != offset)
            throw new IOException("line " + line + " has a second offset for its partition");
    }

    /** The parser would take {@code true} for 1, and round fractions. */
    private static boolean isWholeNumber(JsonParser json) throws IOException {
        return json.getText().matches("\\d+");
    }
}
