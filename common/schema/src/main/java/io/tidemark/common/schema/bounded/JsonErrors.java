package io.tidemark.common.schema.bounded;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Describes malformed JSON for the user who wrote it. */
public final class JsonErrors {
    /** The parser names its own options and classes, which a user cannot change. */
    private static final Pattern LIBRARY_DETAILS = Pattern.compile(", from `[^`]*`|Source: REDACTED[^;]*; "
            + "|: enable `[^`]*` to allow| \\(not recognized as one since Feature [^)]*\\)"
            + "| \\(consider enabling `.*");
    private static final Pattern NOT_FINITE = Pattern.compile("Non-standard token '([^']*)'");

    private JsonErrors() {}

    /** Returns what is wrong, without the position. */
    public static String reason(JsonProcessingException failure) {
        String message = failure.getOriginalMessage();
        Matcher number = NOT_FINITE.matcher(message);
        return number.lookingAt() ? number.group(1) + " is not a number in JSON; write it in quotes"
                : LIBRARY_DETAILS.matcher(message).replaceAll("");
    }
}
