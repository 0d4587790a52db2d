package io.tidemark.common.admin.plan;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.text.JsonLines;
import io.tidemark.common.admin.text.JsonLines.Inline;
import io.tidemark.common.admin.text.PartitionJson;
import io.tidemark.common.admin.text.TextFile;
import io.tidemark.common.schema.bounded.JsonErrors;
import io.tidemark.common.text.SharedJson;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/**
 * Reads and writes plans in the format of Kafka's {@code kafka-reassign-partitions}, so that both tools can exchange
 * them: <pre>{"version":1,"partitions":[{"topic":"orders","partition":0,"replicas":[1,2,3]}]}</pre>
 *
 * <p>Kafka's field {@code log_dirs} chooses directories within a broker. Only its default, {@code any}, is accepted.
 */
public final class PlanFile {
    /** The largest file that is read. A partition takes about 100 bytes. */
    private static final int MAX_BYTES = 256 << 20;

    private static final int VERSION = 1;

    private PlanFile() {}

    /** Writes new replicas to a file, which is replaced if it exists. */
    public static void write(Path file, ReassignmentPlan plan) throws CommandException {
        try (Writer writer = Files.newBufferedWriter(file)) {
            write(writer, plan);
        } catch (IOException e) {
            throw new CommandException(
                    "Failed to write the plan to " + file + " (" + e.getClass().getSimpleName() + ")", e);
        }
    }

    static void write(Writer writer, ReassignmentPlan plan) throws IOException {
        record Partition(@Inline PartitionJson partition, List<Integer> replicas) {}
        record Plan(int version, List<Partition> partitions) {}
        try {
            new JsonLines(writer).write(new Plan(VERSION, plan.moves().stream()
                    .map(each -> new Partition(PartitionJson.of(each.partition()), each.to())).toList()));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Reads the new replicas of each partition from a file. */
    public static Map<TopicPartition, List<Integer>> read(Path file) throws CommandException {
        try {
            return parse(TextFile.read(file, MAX_BYTES));
        } catch (JsonProcessingException e) {
            throw new CommandException(file + " is not a valid plan: " + JsonErrors.reason(e), e);
        } catch (IOException e) {
            throw TextFile.failure(file, e);
        }
    }

    /** Compares the new replicas with a layout: the plan has the partitions whose replicas differ. */
    public static ReassignmentPlan plan(Map<TopicPartition, List<Integer>> replicas, ReplicaLayout layout)
            throws CommandException {
        List<PlannedMove> moves = new ArrayList<>();
        for (Map.Entry<TopicPartition, List<Integer>> entry : replicas.entrySet()) {
            LayoutPartition current = layout.partition(entry.getKey());
            if (current == null)
                throw new CommandException("The plan names " + entry.getKey()
                        + ", which does not exist; make a new plan with 'tidemark reassign plan'");
            if (!current.replicas().equals(entry.getValue()))
                moves.add(new PlannedMove(entry.getKey(), current.replicas(), entry.getValue(),
                        current.bytes()));
        }
        return new ReassignmentPlan(moves);
    }

    /** Parses a file's text to the new replicas of each partition, in the file's order. */
    static Map<TopicPartition, List<Integer>> parse(String text) throws IOException, CommandException {
        Map<TopicPartition, List<Integer>> replicas = new LinkedHashMap<>();
        try (JsonParser json = SharedJson.STREAMS.createParser(text)) {
            require(json.nextToken() == JsonToken.START_OBJECT, "it is not a JSON object");
            while (json.nextToken() != JsonToken.END_OBJECT) {
                String field = json.currentName();
                JsonToken token = json.nextToken();
                switch (field) {
                    case "version" -> require(json.getIntValue() == VERSION, "its version is not " + VERSION);
                    case "partitions" -> {
                        require(token == JsonToken.START_ARRAY, "its partitions are not an array");
                        while (json.nextToken() != JsonToken.END_ARRAY)
                            parsePartition(json, replicas);
                    }
                    default -> json.skipChildren();
                }
            }
        }
        require(!replicas.isEmpty(), "it names no partition");
        return replicas;
    }

    private static void parsePartition(JsonParser json, Map<TopicPartition, List<Integer>> replicas)
            throws IOException, CommandException {
        require(json.currentToken() == JsonToken.START_OBJECT, "a partition is not an object");
        String topic = null;
        Integer partition = null;
        List<Integer> brokers = List.of();
        while (json.nextToken() != JsonToken.END_OBJECT) {
            String field = json.currentName();
            json.nextToken();
            switch (field) {
                case "topic" -> topic = json.getText();
                case "partition" -> partition = json.getIntValue();
                case "replicas" -> brokers = parseBrokers(json);
                case "log_dirs" -> requireAnyDirectory(json);
                default -> json.skipChildren();
            }
        }
        if (topic == null || partition == null)
            throw new CommandException(
                    "The file is not a valid plan: a partition lacks its topic or its number");
        require(!brokers.isEmpty(), topic + "-" + partition + " has no replicas");
        require(new HashSet<>(brokers).size() == brokers.size(),
                topic + "-" + partition + " names a broker twice");
        require(replicas.put(new TopicPartition(topic, partition), brokers) == null,
                topic + "-" + partition + " is listed twice");
    }

    private static List<Integer> parseBrokers(JsonParser json) throws IOException, CommandException {
        require(json.currentToken() == JsonToken.START_ARRAY, "the replicas of a partition are not an array");
        List<Integer> brokers = new ArrayList<>();
        while (json.nextToken() != JsonToken.END_ARRAY)
            brokers.add(json.getIntValue());
        return brokers;
    }

    private static void requireAnyDirectory(JsonParser json) throws IOException, CommandException {
        require(json.currentToken() == JsonToken.START_ARRAY, "log_dirs is not an array");
        while (json.nextToken() != JsonToken.END_ARRAY)
            require("any".equals(json.getText()),
                    "its log_dirs choose directories, which this command does not; write \"any\" there");
    }

    private static void require(boolean isMet, String otherwise) throws CommandException {
        if (!isMet)
            throw new CommandException("The file is not a valid plan: " + otherwise);
    }
}
