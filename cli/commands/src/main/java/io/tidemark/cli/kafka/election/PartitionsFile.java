package io.tidemark.cli.kafka.election;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.text.TextFile;
import io.tidemark.common.text.SharedJson;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/** Reads a JSON file of partitions: {@code {"partitions": [{"topic": "orders", "partition": 1}]}}. */
final class PartitionsFile {
    private static final String FORM = "{\"partitions\": [{\"topic\": \"orders\", \"partition\": 1}]}";
    private static final int MAX_BYTES = 64 << 20;

    private PartitionsFile() {}

    static Set<TopicPartition> read(Path file) throws CommandException {
        Set<TopicPartition> partitions = new HashSet<>();
        try (JsonParser json = SharedJson.STREAMS.createParser(TextFile.read(file, MAX_BYTES))) {
            expect(json.nextToken() == JsonToken.START_OBJECT);
            while (json.nextToken() != JsonToken.END_OBJECT) {
                boolean isList = "partitions".equals(json.currentName());
                JsonToken value = json.nextToken();
                expect(!isList || value == JsonToken.START_ARRAY);
                if (isList)
                    readList(json, partitions);
                else
                    json.skipChildren();
            }
        } catch (IOException e) {
            throw new CommandException("Failed to read the partitions from " + file + " (" + e.getMessage()
                    + "); the file needs the form " + FORM, e);
        }
        if (partitions.isEmpty())
            throw new CommandException("The file " + file + " names no partition; it needs the form " + FORM);
        return partitions;
    }

    private static void readList(JsonParser json, Set<TopicPartition> partitions) throws IOException {
        while (json.nextToken() != JsonToken.END_ARRAY) {
            expect(json.currentToken() == JsonToken.START_OBJECT);
            String topic = "";
            int partition = -1;
            while (json.nextToken() != JsonToken.END_OBJECT) {
                String field = json.currentName();
                json.nextToken();
                if ("topic".equals(field))
                    topic = json.getText();
                else if ("partition".equals(field))
                    partition = json.getIntValue();
                else
                    json.skipChildren();
            }
            expect(!topic.isEmpty() && partition >= 0);
            partitions.add(new TopicPartition(topic, partition));
        }
    }

    private static void expect(boolean isAsExpected) throws IOException {
        if (!isAsExpected)
            throw new IOException("it has another structure");
    }
}
