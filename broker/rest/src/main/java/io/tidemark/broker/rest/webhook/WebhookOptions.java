package io.tidemark.broker.rest.webhook;

import com.fasterxml.jackson.core.JsonPointer;
import io.tidemark.broker.rest.call.RestError;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Where the record of a webhook gets its key and its headers.
 *
 * @param isKeyJson whether a key from a field that is a string keeps its quotes
 * @param isKeyOptional whether a request that lacks its key is stored without one
 * @param headers the names of the request's headers that the record gets
 */
public record WebhookOptions(@Nullable String keyHeader, @Nullable JsonPointer keyField, boolean isKeyJson,
        boolean isKeyOptional, List<String> headers) {
    public static final List<String> NAMES = List.of("key_header", "key_field", "key_format", "key_optional",
            "headers");

    private static final Set<String> CREDENTIALS = Set.of("authorization", "proxy-authorization", "cookie");
    private static final Pattern HEADER_NAME = Pattern.compile("[\\w!#$%&'+.^`|~-]+");
    private static final int MAX_POINTER_CHARS = 256;

    /** Parses the options among some parameters; throws a {@link RestError} for a wrong one. */
    public static WebhookOptions of(Map<String, List<String>> parameters) {
        String keyHeader = single(parameters, "key_header");
        String keyField = single(parameters, "key_field");
        boolean isKeyJson = isSecond(parameters, "key_format", "string", "json");
        if (keyHeader != null && keyField != null)
            throw RestError.malformed("Give only one of key_header and key_field.");
        if (isKeyJson && keyField == null)
            throw RestError.malformed("key_format needs key_field.");
        return new WebhookOptions(keyHeader == null ? null : headerName(keyHeader),
                keyField == null ? null : pointer(keyField), isKeyJson,
                isSecond(parameters, "key_optional", "false", "true"),
                parameters.getOrDefault("headers", List.of()).stream()
                        .flatMap(each -> List.of(each.split(",", -1)).stream())
                        .map(WebhookOptions::headerName)
                        .distinct().toList());
    }

    static @Nullable String single(Map<String, List<String>> parameters, String name) {
        List<String> values = parameters.getOrDefault(name, List.of());
        if (values.size() > 1)
            throw RestError.malformed(name + " is given twice.");
        return values.isEmpty() ? null : values.getFirst();
    }

    private static boolean isSecond(Map<String, List<String>> parameters, String name, String first,
            String second) {
        String value = single(parameters, name);
        if (value != null && !value.equals(first) && !value.equals(second))
            throw RestError.malformed(name + " must be " + first + " or " + second + ".");
        return second.equals(value);
    }

    private static String headerName(String text) {
        String name = text.strip().toLowerCase(Locale.ROOT);
        if (!HEADER_NAME.matcher(name).matches())
            throw RestError.malformed("'" + text + "' is not the name of a header.");
        if (CREDENTIALS.contains(name))
            throw RestError.malformed("The header " + name + " has credentials, which are never stored.");
        return name;
    }

    private static JsonPointer pointer(String text) {
        if (!text.startsWith("/") || text.length() > MAX_POINTER_CHARS)
            throw RestError.malformed("key_field must be a JSON pointer of at most " + MAX_POINTER_CHARS
                    + " characters, such as /customer/id.");
        return JsonPointer.compile(text);
    }
}
