package io.tidemark.testing.conformance.access;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.common.access.AclNames;
import io.tidemark.testing.conformance.access.AccessRequest.Sender;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/**
 * Formats what a response tells its client about errors and about what there is, on one line: names and errors, within
 * the fields that contain them, an error last. Numbers, such as offsets, and the texts of errors are left out.
 */
final class VisibleAnswer {
    /** The fields whose text is shown. */
    private static final Set<String> NAMES = Set.of("name", "topicName", "topic", "groupId", "group", "key",
            "resourceName", "user", "transactionalId", "principal");

    /** The lists whose content differs between servers; the answer says whether they are there. */
    private static final Set<String> UNEQUAL_LISTS = Set.of("brokers", "configs", "acls", "voters");

    private final Sender sender;
    private final Map<Uuid, String> namesById;

    VisibleAnswer(Sender sender) {
        this.sender = sender;
        namesById = sender.topicIds().entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getValue, Map.Entry::getKey));
    }

    String format(ApiMessage response, short version) throws ReflectiveOperationException {
        Class<?> converter = Class.forName(response.getClass().getName() + "JsonConverter");
        JsonNode json = (JsonNode) converter.getMethod("write", response.getClass(), short.class).invoke(null,
                response, version);
        String text = describe(json);
        return text.isEmpty() ? "ok" : text;
    }

    private String describe(JsonNode object) {
        List<String> parts = new ArrayList<>();
        for (Map.Entry<String, JsonNode> field : object.properties())
            parts.add(describe(field.getKey(), field.getValue()));
        if (object.path("errorCode").asInt() != 0)
            parts.add(error(object.path("errorCode")));
        return parts.stream().filter(each -> !each.isEmpty()).collect(Collectors.joining(" "));
    }

    private String describe(String field, JsonNode value) {
        if (field.equals("errorCode"))
            return "";
        if (field.endsWith("ErrorCode"))
            return value.asInt() == 0 ? "" : field + "=" + error(value);
        if (field.endsWith("uthorizedOperations"))
            return value.asInt() == Integer.MIN_VALUE ? "" : "may(" + operations(value.asInt()) + ")";
        if (field.equals("topicId"))
            return topic(value.asText());
        if (NAMES.contains(field) && value.isTextual())
            return withoutSender(value.asText());
        if (value.isObject()) {
            String text = describe(value);
            return text.isEmpty() ? "" : field + "(" + text + ")";
        }
        return value.isArray() && !value.isEmpty() ? describeList(field, value) : "";
    }

    private static String error(JsonNode code) {
        return Errors.forCode((short) code.asInt()).name();
    }

    /** Returns the name of the topic with this id; nothing for a topic that is new. */
    private String topic(String id) {
        String name = namesById.get(Uuid.fromString(id));
        return name == null ? "" : "#" + withoutSender(name);
    }

    /** Replaces the sender's own name at the end of that of its topic. */
    private String withoutSender(String name) {
        String end = "-" + sender.principal();
        return name.endsWith(end) ? name.substring(0, name.length() - end.length()) + "-SELF" : name;
    }

    private String describeList(String field, JsonNode list) {
        if (UNEQUAL_LISTS.contains(field) && !list.get(0).has("errorCode"))
            return field;
        List<String> entries = new ArrayList<>();
        list.forEach(each -> entries.add(each.isObject() ? describe(each) : ""));
        String text = entries.stream().filter(each -> !each.isEmpty()).distinct().sorted()
                .collect(Collectors.joining(", "));
        return text.isEmpty() ? "" : field + "[" + text + "]";
    }

    private static String operations(int bits) {
        List<String> operations = new ArrayList<>();
        for (AclOperation each : AclOperation.values()) {
            if ((bits & 1 << each.code()) != 0)
                operations.add(AclNames.of(each));
        }
        return String.join(" ", operations);
    }
}
