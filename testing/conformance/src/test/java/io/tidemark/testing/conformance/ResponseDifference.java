package io.tidemark.testing.conformance;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.tidemark.testing.conformance.scenario.ElementKey;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A value in which two transcripts differ; a missing node stands for an absent one.
 *
 * @param path the label of the step, then fields and list elements, as in
 *     {@code unknown (v9)/response/topics[name=NAME-a]/errorCode}
 */
record ResponseDifference(String path, JsonNode kafka, JsonNode tidemark) {
    /** Text for people: only its presence is compared. */
    private static final Set<String> MESSAGES = Set.of("errorMessage", "batchIndexErrorMessage");

    /** An error code that Kafka returns for an uncaught exception; any other error is as good. */
    private static final String UNKNOWN_SERVER_ERROR = "UNKNOWN_SERVER_ERROR(-1)";

    private static final int MAX_SHOWN_CHARS = 160;

    static List<ResponseDifference> between(Transcript kafka, Transcript tidemark) {
        return compareAll(kafka.steps(), tidemark.steps(), label -> label).toList();
    }

    private static Stream<ResponseDifference> compareAll(Map<String, JsonNode> kafka,
            Map<String, JsonNode> tidemark,
            UnaryOperator<String> path) {
        JsonNode absent = MissingNode.getInstance();
        return Stream.concat(kafka.keySet().stream(), tidemark.keySet().stream()).distinct()
                .flatMap(key -> compare(path.apply(key), kafka.getOrDefault(key, absent),
                        tidemark.getOrDefault(key, absent)));
    }

    private static Stream<ResponseDifference> compare(String path, JsonNode kafka, JsonNode tidemark) {
        if (kafka.equals(tidemark) || isEquivalent(path, kafka, tidemark))
            return Stream.empty();
        if (kafka.isObject() && tidemark.isObject())
            return compareAll(fields(kafka), fields(tidemark), field -> path + "/" + field);
        if (kafka.isArray() && tidemark.isArray())
            return compareAll(elements(kafka), elements(tidemark), key -> path + "[" + key + "]");
        return Stream.of(new ResponseDifference(path, kafka, tidemark));
    }

    private static boolean isEquivalent(String path, JsonNode kafka, JsonNode tidemark) {
        if (!kafka.isTextual() || !tidemark.isTextual())
            return false;
        return MESSAGES.contains(path.substring(path.lastIndexOf('/') + 1))
                || (kafka.asText().equals(UNKNOWN_SERVER_ERROR) && !tidemark.asText().equals("NONE(0)"));
    }

    private static Map<String, JsonNode> fields(JsonNode object) {
        Map<String, JsonNode> fields = new LinkedHashMap<>();
        object.forEachEntry(fields::put);
        return fields;
    }

    /** Returns the elements by their keys if each has its own, and otherwise by their positions. */
    private static Map<String, JsonNode> elements(JsonNode list) {
        List<String> keys = list.valueStream().map(ElementKey::of).toList();
        boolean isKeyed = !keys.contains("") && Set.copyOf(keys).size() == keys.size();
        Map<String, JsonNode> elements = new LinkedHashMap<>();
        for (int i = 0; i < keys.size(); i++)
            elements.put(isKeyed ? keys.get(i) : Integer.toString(i), list.get(i));
        return elements;
    }

    @Override
    public String toString() {
        return path + ": Kafka " + shown(kafka) + ", Tidemark " + shown(tidemark);
    }

    private static String shown(JsonNode value) {
        String text = value.isMissingNode() ? "(absent)" : value.toString();
        return text.length() > MAX_SHOWN_CHARS ? text.substring(0, MAX_SHOWN_CHARS) + "..." : text;
    }
}
