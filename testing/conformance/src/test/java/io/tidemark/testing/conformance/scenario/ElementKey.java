package io.tidemark.testing.conformance.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.stream.Collectors;

/** Identifies an element of a list in a response by its fields, such as {@code name=orders}, so that order does not count. */
public final class ElementKey {
    private static final List<String> FIELDS = List.of("apiKey", "resourceType", "resourceName", "name",
            "topicName", "topic", "partitionIndex", "partition", "partitionId", "groupId", "key",
            "transactionalId", "user", "mechanism", "entityType", "entityName", "groupInstanceId", "feature",
            "topicId");
    private static final List<String> TOPIC_NAMES = List.of("name", "topic", "topicName");

    private ElementKey() {}

    /** Returns the key, which is empty if the element has no identifying field. */
    public static String of(JsonNode element) {
        // Beside a name, the id is a value to compare.
        boolean hasName = TOPIC_NAMES.stream()
                .anyMatch(field -> element.path(field).isTextual() && !element.get(field).asText().isEmpty());
        return FIELDS.stream()
                .filter(field -> element.hasNonNull(field) && element.get(field).isValueNode())
                .filter(field -> !(hasName && field.equals("topicId")))
                .map(field -> field + "=" + element.get(field).asText())
                .collect(Collectors.joining(" "));
    }
}
