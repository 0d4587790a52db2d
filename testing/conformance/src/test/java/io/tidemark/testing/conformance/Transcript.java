package io.tidemark.testing.conformance;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The results of one scenario on one server, by the labels of its steps. Its text has a line for each step: the label, a
 * separator, and the result as JSON.
 */
record Transcript(Map<String, JsonNode> steps) {
    private static final String SEPARATOR = " => ";
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Copies the steps through their text, since an int and a long node of the same value are not equal. */
    static Transcript of(Map<String, JsonNode> steps) {
        return parse(new Transcript(steps).lines());
    }

    static Transcript parse(List<String> lines) {
        Map<String, JsonNode> steps = new LinkedHashMap<>();
        for (String line : lines) {
            String[] parts = line.split(SEPARATOR, 2);
            try {
                steps.put(parts[0], JSON.readTree(parts[1]));
            } catch (JsonProcessingException e) {
                throw new IllegalArgumentException("Malformed step: " + line, e);
            }
        }
        return new Transcript(steps);
    }

    List<String> lines() {
        return steps.entrySet().stream().map(step -> step.getKey() + SEPARATOR + step.getValue()).toList();
    }
}
