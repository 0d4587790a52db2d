package io.tidemark.common.schema.json;

import java.util.Optional;
import java.util.stream.Stream;

/** The drafts of JSON Schema, oldest first. */
enum JsonDraft {
    DRAFT_4("draft-04"),
    DRAFT_6("draft-06"),
    DRAFT_7("draft-07"),
    DRAFT_2019("draft/2019-09"),
    DRAFT_2020("draft/2020-12");

    private final String address;

    JsonDraft(String path) {
        address = "://json-schema.org/" + path + "/schema";
    }

    /** Returns the draft whose meta-schema a URI names. */
    static Optional<JsonDraft> of(String uri) {
        return Stream.of(values()).filter(draft -> uri.contains(draft.address)).findFirst();
    }

    /** Returns false for a keyword that a later draft introduced. */
    boolean has(String keyword) {
        JsonDraft first = switch (keyword) {
            case "const", "contains", "propertyNames" -> DRAFT_6;
            case "if", "then", "else" -> DRAFT_7;
            case "dependentRequired", "dependentSchemas", "minContains", "maxContains" -> DRAFT_2019;
            case "unevaluatedItems", "unevaluatedProperties", "$recursiveRef" -> DRAFT_2019;
            case "prefixItems", "$dynamicRef" -> DRAFT_2020;
            default -> DRAFT_4;
        };
        return compareTo(first) >= 0;
    }

    boolean ignoresSiblingsOfRef() {
        return compareTo(DRAFT_7) <= 0;
    }
}
