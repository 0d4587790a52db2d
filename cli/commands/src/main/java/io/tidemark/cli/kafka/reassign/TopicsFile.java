package io.tidemark.cli.kafka.reassign;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.tidemark.common.admin.CommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;

/** Reads the file of {@code --topics-to-move-json-file}: {@code {"version":1,"topics":[{"topic":"orders"}]}}. */
final class TopicsFile {
    private static final JsonFactory FACTORY = JsonFactory.builder().build();

    private TopicsFile() {}

    /** Returns the names of the topics, of which there is at least one. */
    static Set<String> read(Path file) throws CommandException {
        Set<String> topics = new TreeSet<>();
        try (JsonParser json = FACTORY.createParser(Files.newInputStream(file))) {
            for (JsonToken token = json.nextToken(); token != null; token = json.nextToken()) {
                if (token == JsonToken.VALUE_STRING && "topic".equals(json.currentName()))
                    topics.add(json.getText());
            }
        } catch (IOException e) {
            throw new CommandException(
                    "Failed to read " + file + " as JSON (" + e.getClass().getSimpleName() + ")", e);
        }
        if (topics.isEmpty())
            throw new CommandException(
                    file + " names no topic; it has the form {\"version\":1,\"topics\":[{\"topic\":\"orders\"}]}");
        return topics;
    }
}
