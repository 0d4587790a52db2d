package io.tidemark.cli.verify.history;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The fields of a line of a history, in whatever order they stand. Unknown fields are skipped. */
final class HistoryLine {
    static final long NONE = -1;

    long begin = NONE;
    long end = NONE;
    long at;
    int clientNumber;
    String clientName = "";
    boolean isIdempotent;
    boolean isReadCommitted;
    int acks;
    String group = "";
    String kind = "";
    String detail = "";
    String result = "";
    String error = "";
    List<OperationStep> steps = List.of();

    /** Reads the fields of the object that has just begun. */
    void read(JsonParser json, StepParser stepParser) throws IOException {
        while (json.nextToken() != JsonToken.END_OBJECT) {
            String field = json.currentName();
            json.nextToken();
            switch (field) {
                case "begin" -> begin = json.getLongValue();
                case "end" -> end = json.getLongValue();
                case "at" -> at = json.getLongValue();
                case "kind" -> kind = json.getText();
                case "result" -> result = json.getText();
                case "detail" -> detail = json.getText();
                case "error" -> error = json.getText();
                case "steps" -> steps = readSteps(json, stepParser);
                default -> readClient(json, field);
            }
        }
    }

    private void readClient(JsonParser json, String field) throws IOException {
        switch (field) {
            case "client" -> {
                if (json.currentToken() == JsonToken.VALUE_STRING)
                    clientName = json.getText();
                else
                    clientNumber = json.getIntValue();
            }
            case "number" -> clientNumber = json.getIntValue();
            case "idempotent" -> isIdempotent = json.getBooleanValue();
            case "committed" -> isReadCommitted = json.getBooleanValue();
            case "acks" -> acks = json.getIntValue();
            case "group" -> group = json.getText();
            default -> json.skipChildren();
        }
    }

    private static List<OperationStep> readSteps(JsonParser json, StepParser stepParser) throws IOException {
        List<OperationStep> read = new ArrayList<>(1);
        StepParser.expect(json, JsonToken.START_ARRAY);
        while (json.nextToken() != JsonToken.END_ARRAY)
            read.add(stepParser.read(json));
        return read;
    }
}
