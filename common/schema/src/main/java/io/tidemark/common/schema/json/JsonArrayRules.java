package io.tidemark.common.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.tidemark.common.schema.bounded.PairComparison;

/** Compares schemas of arrays. Each has a tuple of leading items, often empty, and one schema for the rest. */
record JsonArrayRules(PairComparison<JsonNode> pairs, Subschemas schemas) {

    void compare(JsonNode reader, JsonNode writer) {
        JsonNode read = reader.path("prefixItems");
        JsonNode written = writer.path("prefixItems");
        for (int i = 0; i < Math.max(read.size(), written.size()); i++) {
            String index = "[" + i + "]";
            if (!written.has(i))
                pairs.checkAs(addedKind(writer), index, read.get(i), rest(writer));
            else if (!read.has(i))
                pairs.checkAs(removedKind(reader), index, rest(reader), written.get(i));
            else
                pairs.check(index, read.get(i), written.get(i));
        }
        compareRest(rest(reader), rest(writer));
        if (reader.path("uniqueItems").asBoolean() && !writer.path("uniqueItems").asBoolean())
            pairs.report("UNIQUE_ITEMS_ADDED", "",
                    "the reader requires unique items, and the writer does not");
        if (reader.has("contains") && !containsEnough(reader, writer))
            pairs.report("CONTAINS_NARROWED", "", "the reader's 'contains' demands more than the writer's");
    }

    private void compareRest(JsonNode read, JsonNode written) {
        if (schemas.acceptsNothing(read))
            pairs.checkAs("ADDITIONAL_ITEMS_REMOVED", "[]", read, written);
        else if (schemas.acceptsAll(written))
            pairs.checkAs("ADDITIONAL_ITEMS_NARROWED", "[]", read, written);
        else
            pairs.check("[]", read, written);
    }

    private boolean containsEnough(JsonNode reader, JsonNode writer) {
        return writer.has("contains")
                && reader.path("minContains").asInt(1) <= writer.path("minContains").asInt(1)
                && pairs.reads(reader.path("contains"), writer.path("contains"))
                && (!reader.has("maxContains")
                        || pairs.reads(writer.path("contains"), reader.path("contains")));
    }

    private String addedKind(JsonNode writer) {
        return schemas.acceptsAll(rest(writer))
                ? "ITEM_ADDED_TO_OPEN_CONTENT_MODEL"
                : "ITEM_ADDED_NOT_COVERED_BY_PARTIALLY_OPEN_CONTENT_MODEL";
    }

    private String removedKind(JsonNode reader) {
        return schemas.acceptsNothing(rest(reader))
                ? "ITEM_REMOVED_FROM_CLOSED_CONTENT_MODEL"
                : "ITEM_REMOVED_NOT_COVERED_BY_PARTIALLY_OPEN_CONTENT_MODEL";
    }

    private static JsonNode rest(JsonNode array) {
        return array.path(array.has("items") ? "items" : "unevaluatedItems");
    }
}
