package io.tidemark.cli.verify.history;

import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/** Reads the steps of operations. */
final class StepParser {
    /** A partition, as steps name it. */
    private record Place(String topic, int partition) {}

    private final Map<String, Place> places = new HashMap<>();

    private String kind = "";
    private String name = "";
    private long value;
    private long offset;
    private int partitions;
    private ReadRecordList records = new ReadRecordList();

    /** Reads the step whose object has just begun. */
    OperationStep read(JsonParser json) throws IOException {
        expect(json, JsonToken.START_OBJECT);
        kind = "";
        value = 0;
        offset = OperationStep.UNKNOWN_OFFSET;
        while (json.nextToken() != JsonToken.END_OBJECT) {
            String field = json.currentName();
            json.nextToken();
            switch (field) {
                case "send", "poll", "position", "topic" -> {
                    kind = field;
                    name = json.getText();
                }
                case "value" -> value = json.getLongValue();
                case "offset" -> offset = json.getLongValue();
                case "partitions" -> partitions = json.getIntValue();
                case "records" -> readRecords(json);
                default -> json.skipChildren();
            }
        }
        return step(json);
    }

    private OperationStep step(JsonParser json) throws JsonParseException {
        if (kind.equals("topic"))
            return new OperationStep.Topic(name, partitions);
        Place place = places.get(name);
        if (place == null) {
            place = parse(json, name);
            places.put(name, place);
        }
        return switch (kind) {
            case "send" -> new OperationStep.Sent(place.topic, place.partition, value, offset);
            case "poll" -> polled(place);
            case "position" -> new OperationStep.Position(place.topic, place.partition, offset);
            default ->
                throw new JsonParseException(json, "a step that is neither send, poll, position nor topic");
        };
    }

    private OperationStep polled(Place place) {
        OperationStep step = new OperationStep.Polled(place.topic, place.partition, records);
        records = new ReadRecordList();
        return step;
    }

    private void readRecords(JsonParser json) throws IOException {
        expect(json, JsonToken.START_ARRAY);
        while (json.nextToken() != JsonToken.END_ARRAY) {
            long at = json.getLongValue();
            json.nextToken();
            records.add(at, json.getLongValue());
        }
    }

    private static Place parse(JsonParser json, String name) throws JsonParseException {
        int separator = name.lastIndexOf('-');
        try {
            if (separator > 0)
                return new Place(name.substring(0, separator),
                        Integer.parseUnsignedInt(name.substring(separator + 1)));
        } catch (NumberFormatException notAPartition) {
            throw new JsonParseException(json, "a step without a partition", notAPartition);
        }
        throw new JsonParseException(json, "a step without a partition");
    }

    static void expect(JsonParser json, JsonToken token) throws JsonParseException {
        if (json.currentToken() != token)
            throw new JsonParseException(json, "a value of the wrong type");
    }
}
