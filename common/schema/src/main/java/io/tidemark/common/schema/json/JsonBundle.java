package io.tidemark.common.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;

/**
 * A schema with all that it refers to, as one document of draft 2020-12. It has only {@code default} and keywords that
 * constrain values, and is never modified.
 *
 * @param targets the member of the root's {@code $defs} for each value of a {@code $ref}, by identity
 * @param patterns the regular expressions by their texts
 */
record JsonBundle(JsonNode root, Map<JsonNode, JsonNode> targets, Map<String, MeteredPattern> patterns) {}
