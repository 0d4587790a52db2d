package io.tidemark.testing.conformance.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;

/**
 * Makes the responses of one scenario comparable between runs and servers, in three passes:
 *
 * <ol>
 * <li>Values that differ by nature, such as ports and times, become placeholders.
 * <li>Lists whose order has no meaning are sorted.
 * <li>Generated ids are numbered by first appearance, so that the same id and another one stay distinct.
 * </ol>
 */
final class ResponseNormalizer {
    private static final Set<String> NODE_FIELDS = Set.of("nodeId", "leaderId", "controllerId", "brokerId",
            "replicaNodes", "isrNodes", "offlineReplicas", "replicas", "addingReplicas", "removingReplicas",
            "eligibleLeaderReplicas", "lastKnownElr", "preferredReadReplica");
    private static final Set<String> ORDERED_LISTS = Set.of("batches", "records", "synonyms", "headers");
    private static final Pattern UUID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
    private static final Pattern TIMESTAMP = Pattern.compile("\\d{12,}");

    /** A generated id between the first pass and the last: its kind and its value. */
    private static final Pattern UNNUMBERED = Pattern.compile("<([a-z-]+)=([^>]*)>");

    private static final String ZERO_UUID = Uuid.ZERO_UUID.toString();
    private static final long NOW_TOLERANCE_MS = 3_600_000;

    private final String namePrefix;
    private final int nodeId;
    private final Map<String, String> topicIds = new LinkedHashMap<>();
    private final Map<String, List<String>> idsByKind = new HashMap<>();

    ResponseNormalizer(String namePrefix, int nodeId) {
        this.namePrefix = namePrefix;
        this.nodeId = nodeId;
    }

    void addTopic(String name, Uuid id) {
        topicIds.put(id.toString(), "<id of " + replaceNames(name) + ">");
    }

    /** Replaces the prefix of the scenario's names, and the ids of its topics. */
    String replaceNames(String text) {
        String replaced = text.replace(namePrefix, "NAME");
        for (Map.Entry<String, String> id : topicIds.entrySet())
            replaced = replaced.replace(id.getKey(), id.getValue());
        return replaced;
    }

    JsonNode normalize(ApiKeys key, JsonNode response) {
        JsonNode masked = mapValues("", response, (field, value) -> mask(key, field, value));
        // Ids outside of lists get their numbers first, since those decide the order of equal elements.
        numberOutsideLists(masked);
        sort("", masked);
        return mapValues("", masked, (_, value) -> numbered(value));
    }

    /** Copies a tree, and replaces each value, given the name of its field or list. */
    private static JsonNode mapValues(String field, JsonNode node,
            BiFunction<String, JsonNode, JsonNode> mapper) {
        return switch (node) {
            case ObjectNode object -> {
                ObjectNode copy = object.objectNode();
                object.forEachEntry((name, value) -> copy.set(name, mapValues(name, value, mapper)));
                yield copy;
            }
            case ArrayNode list -> list.arrayNode()
                    .addAll(list.valueStream().map(element -> mapValues(field, element, mapper)).toList());
            default -> mapper.apply(field, node);
        };
    }

    private JsonNode mask(ApiKeys key, String field, JsonNode value) {
        if (value.isTextual() && !value.asText().isEmpty())
            return TextNode.valueOf(maskText(field, value.asText()));
        String placeholder = value.isIntegralNumber() ? maskNumber(key, field, value.asLong()) : null;
        return placeholder == null ? value : TextNode.valueOf(placeholder);
    }

    /** Returns null for a number that is compared as it is. */
    private @Nullable String maskNumber(ApiKeys key, String field, long value) {
        if (field.equals("errorCode") || field.endsWith("ErrorCode"))
            return ResponseJson.error((short) value);
        if (NODE_FIELDS.contains(field))
            return value == nodeId ? "<node>" : null;
        if (key == ApiKeys.DESCRIBE_QUORUM && value > 0 && !field.equals("partitionIndex"))
            return "<number>";
        return switch (field) {
            case "apiKey" -> ApiKeys.hasId((int) value) ? ApiKeys.forId((int) value).name : null;
            case "port" -> value > 0 ? "<port>" : null;
            case "producerId" -> value >= 0 ? unnumbered("producer", value) : null;
            case "sessionId" -> value != 0 ? unnumbered("session", value) : null;
            case "totalBytes", "usableBytes", "partitionSize" -> value > 0 ? "<bytes>" : null;
            case "finalizedFeaturesEpoch" -> value >= 0 ? "<epoch>" : null;
            case "subscriptionId" -> value != 0 ? "<subscription>" : null;
            default -> isNow(value) ? "<now>" : null;
        };
    }

    private static boolean isNow(long value) {
        long nowMs = System.currentTimeMillis();
        return value > nowMs - NOW_TOLERANCE_MS && value < nowMs + NOW_TOLERANCE_MS;
    }

    private String maskText(String field, String value) {
        if (value.equals(ZERO_UUID))
            return value;
        return switch (field) {
            case "host", "clientHost" -> "<host>";
            case "clusterId" -> "<cluster-id>";
            case "logDir", "path" -> value.startsWith("/no-such") ? value : "<log-dir>";
            case "documentation" -> "<text>";
            case "resourceName" -> value.equals(Integer.toString(nodeId)) ? "<node>" : replaceNames(value);
            case "clientInstanceId", "directoryId", "replicaDirectoryId" -> unnumbered("uuid", value);
            case "topicId" -> topicIds.getOrDefault(value, unnumbered("topic-id", value));
            case "memberId", "leader" -> value.startsWith("test-") ? value : unnumbered("member", value);
            case "errorMessage", "batchIndexErrorMessage" -> TIMESTAMP.matcher(maskText("", value))
                    .replaceAll("<number>");
            default -> UUID.matcher(replaceNames(value)).replaceAll("<uuid>");
        };
    }

    private static String unnumbered(String kind, Object id) {
        return "<" + kind + "=" + id + ">";
    }

    private void numberOutsideLists(JsonNode object) {
        for (JsonNode value : object) {
            if (value.isObject())
                numberOutsideLists(value);
            else
                numbered(value);
        }
    }

    private JsonNode numbered(JsonNode value) {
        Matcher id = UNNUMBERED.matcher(value.asText());
        if (!id.matches())
            return value;
        List<String> ids = idsByKind.computeIfAbsent(id.group(1), _ -> new ArrayList<>());
        if (!ids.contains(id.group(2)))
            ids.add(id.group(2));
        return TextNode.valueOf(withKnownNumbers(value.asText()));
    }

    /** Replaces each generated id by its number, or by 0 if it has none yet. */
    private String withKnownNumbers(String text) {
        return UNNUMBERED.matcher(text).replaceAll(id -> "<%s %d>".formatted(id.group(1),
                idsByKind.getOrDefault(id.group(1), List.of()).indexOf(id.group(2)) + 1));
    }

    private void sort(String field, JsonNode node) {
        node.forEachEntry(this::sort);
        if (!(node instanceof ArrayNode list))
            return;
        list.forEach(element -> sort(field, element));
        if (ORDERED_LISTS.contains(field) || list.path(0).isTextual())
            return;
        List<JsonNode> sorted = list.valueStream()
                .sorted(Comparator.<JsonNode>comparingLong(JsonNode::asLong)
                        .thenComparing(element -> withKnownNumbers(ElementKey.of(element) + element)))
                .toList();
        list.removeAll().addAll(sorted);
    }
}
