package io.tidemark.common.schema.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.tidemark.common.schema.InvalidSchemaException;
import io.tidemark.common.schema.bounded.JsonTrees;
import io.tidemark.common.schema.bounded.StepBudget;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLDecoder;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;

/** Finds the target of a {@code $ref} among a schema and its registered references, and nowhere else. */
final class RefResolver {

    /** Each relative URI grows by its base, so the texts' limit does not bound their sum. */
    private static final int MAX_URI_CHARS = 32_000_000;
    private static final Set<String> DATA_KEYWORDS = Set.of("enum", "const", "default", "examples");
    private static final Set<String> MAP_KEYWORDS = Set.of("properties", "patternProperties", "definitions",
            "$defs",
            "dependencies", "dependentSchemas");

    private final Map<String, JsonNode> byUri = new HashMap<>();
    private final IdentityHashMap<JsonNode, JsonResource> resources = new IdentityHashMap<>();
    private final StepBudget uriChars = new StepBudget(MAX_URI_CHARS, () -> new InvalidSchemaException(
            "The schema's URIs exceed " + MAX_URI_CHARS + " characters together. Shorten its $id."));
    private final JsonResource outermost;

    /** A document, or a part of one with an id of its own. */
    private record JsonResource(JsonNode root, String uri, JsonDraft draft, Map<String, JsonNode> anchors) {}

    RefResolver(JsonNode root, Map<String, String> dependencies) {
        outermost = open(root, "", JsonDraft.DRAFT_7);
        indexChildren(root, outermost);
        dependencies.forEach((name, text) -> {
            JsonNode document = JsonTrees.readSchema(text);
            String uri = absolute(outermost.uri(), withoutFragment(name));
            byUri.putIfAbsent(withoutFragment(name), document);
            byUri.putIfAbsent(uri, document);
            indexChildren(document, open(document, uri, outermost.draft()));
        });
    }

    JsonDraft draftOf(JsonNode schema) {
        return resourceOf(schema).draft();
    }

    /** Returns the target of a schema's {@code $ref}, {@code $dynamicRef} or {@code $recursiveRef}. */
    JsonNode target(JsonNode schema, String keyword) {
        String ref = schema.path(keyword).asText();
        String address = withoutFragment(ref);
        String fragment = decode(ref.substring(Math.min(address.length() + 1, ref.length())));
        JsonResource from = resourceOf(schema);
        JsonNode document = address.isEmpty()
                ? from.root()
                : byUri.getOrDefault(absolute(from.uri(), address), byUri.get(address));
        if (document == null && JsonDraft.of(address).isPresent())
            return BooleanNode.TRUE;
        JsonNode target = document == null ? MissingNode.getInstance() : find(document, fragment);
        if (target.isMissingNode())
            throw new InvalidSchemaException("Cannot resolve the " + keyword + " '" + JsonTrees.excerpt(ref)
                    + "'. Nothing is fetched: define its target in the schema, or list it among the references.");
        JsonNode override = find(outermost.root(), fragment);
        return !keyword.equals("$ref") && isDynamic(target, fragment) && isDynamic(override, fragment)
                ? override : target;
    }

    private JsonNode find(JsonNode document, String fragment) {
        return fragment.isEmpty() || fragment.startsWith("/")
                ? document.at(fragment)
                : resourceOf(document).anchors().getOrDefault(fragment, MissingNode.getInstance());
    }

    private JsonResource resourceOf(JsonNode schema) {
        return resources.getOrDefault(schema, outermost);
    }

    private JsonResource open(JsonNode root, String base, JsonDraft inherited) {
        JsonDraft draft = JsonDraft.of(root.path("$schema").asText()).orElse(inherited);
        String uri = absolute(base, withoutFragment(id(root, draft)));
        byUri.putIfAbsent(uri, root);
        return new JsonResource(root, uri, draft, new HashMap<>());
    }

    private void index(JsonNode node, JsonResource outer) {
        if (node.isArray()) {
            node.forEach(item -> index(item, outer));
        } else if (node.isObject()) {
            boolean hasOwnUri = !withoutFragment(id(node, outer.draft())).isEmpty()
                    && !(node.has("$ref") && outer.draft().ignoresSiblingsOfRef());
            indexChildren(node, hasOwnUri ? open(node, outer.uri(), outer.draft()) : outer);
        }
    }

    private void indexChildren(JsonNode schema, JsonResource resource) {
        resources.put(schema, resource);
        String id = id(schema, resource.draft());
        resource.anchors().putIfAbsent(id.substring(id.indexOf('#') + 1), schema);
        resource.anchors().putIfAbsent(schema.path("$anchor").asText(), schema);
        resource.anchors().putIfAbsent(schema.path("$dynamicAnchor").asText(), schema);
        schema.forEachEntry((keyword, value) -> {
            if (MAP_KEYWORDS.contains(keyword))
                value.forEach(member -> index(member, resource));
            else if (!DATA_KEYWORDS.contains(keyword))
                index(value, resource);
        });
    }

    private String absolute(String base, String address) {
        uriChars.spend((long) base.length() + address.length());
        try {
            return address.isEmpty() ? base : new URI(base).resolve(new URI(address)).toString();
        } catch (URISyntaxException e) {
            // The name of a reference may be any text.
            return address;
        }
    }

    private static boolean isDynamic(JsonNode schema, String anchor) {
        return anchor.equals(schema.path("$dynamicAnchor").textValue())
                || schema.path("$recursiveAnchor").asBoolean();
    }

    private static String id(JsonNode schema, JsonDraft draft) {
        return schema.path(draft == JsonDraft.DRAFT_4 ? "id" : "$id").asText();
    }

    private static String withoutFragment(String uri) {
        return uri.split("#", 2)[0];
    }

    private static String decode(String fragment) {
        return URLDecoder.decode(fragment.replace("+", "%2B"), UTF_8);
    }
}
