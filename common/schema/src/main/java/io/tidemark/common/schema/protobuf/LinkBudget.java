package io.tidemark.common.schema.protobuf;

import io.tidemark.common.schema.InvalidSchemaException;

/** Bounds the time and memory of linking, which the text's length does not: each full name repeats its scope's. */
final class LinkBudget {

    private static final int MAX_DECLARATIONS = 100_000;
    private static final int MAX_NAME_CHARS = 32_000_000;

    private int declarations;
    private long nameChars;

    void chargeDeclaration() {
        if (++declarations > MAX_DECLARATIONS)
            throw new InvalidSchemaException(
                    "The schema and its imports have more than " + MAX_DECLARATIONS + " declarations");
    }

    void chargeName(String fullName) {
        nameChars += fullName.length();
        if (nameChars > MAX_NAME_CHARS)
            throw new InvalidSchemaException("Resolving the schema takes more than " + MAX_NAME_CHARS
                    + " characters of full names; use shorter names, less nesting or fewer imports");
    }
}
