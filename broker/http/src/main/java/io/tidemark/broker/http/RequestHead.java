package io.tidemark.broker.http;

import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Validates and decodes the line and the headers of a request. The fields are those of {@link HttpCall}. */
public record RequestHead(String method, List<String> path, Map<String, List<String>> query,
        Map<String, String> headers) {
    private static final int MAX_TARGET_PARTS = 100;
    /** A proxy may send the scheme and the authority, too. */
    private static final Pattern TARGET = Pattern.compile("(?is)(?:https?://[^/?]*)?(/[^?]*)\\??(.*)");

    static RequestHead of(HttpRequest request) throws HttpRefusal {
        Matcher target = TARGET.matcher(request.uri());
        if (!target.matches())
            throw new HttpRefusal(HttpResponseStatus.BAD_REQUEST, "The path must begin with a slash.");
        if (request.headers().getAll("host").size() > 1)
            throw new HttpRefusal(HttpResponseStatus.BAD_REQUEST, "A request may have only one header Host.");
        Map<String, String> headers = new HashMap<>();
        request.headers()
                .forEach(each -> headers.merge(each.getKey().toLowerCase(Locale.ROOT), each.getValue(),
                        (first, next) -> first + "," + next));
        headers.remove("authorization");
        HttpMethod method = request.method().equals(HttpMethod.HEAD) ? HttpMethod.GET : request.method();
        return new RequestHead(method.name(), segments(target.group(1)), parameters(target.group(2)),
                Map.copyOf(headers));
    }

    /** Refuses a body that cannot be read. The path is known by now, so the refusal has the format of its application. */
    void checkBody(long declaredBytes, boolean isForRecords) throws HttpRefusal {
        int maxBytes = isForRecords ? HttpLimits.MAX_RECORDS_BODY_BYTES : HttpLimits.MAX_BODY_BYTES;
        if (declaredBytes > maxBytes)
            throw HttpRefusal.bodyTooLarge(maxBytes);
        allowOnly("transfer-encoding", "chunked", HttpResponseStatus.NOT_IMPLEMENTED);
        allowOnly("content-encoding", isForRecords && !hasEncoding("identity") ? "gzip" : "identity",
                HttpResponseStatus.UNSUPPORTED_MEDIA_TYPE);
        allowOnly("expect", "100-continue", HttpResponseStatus.EXPECTATION_FAILED);
    }

    /** Returns whether the body is compressed with gzip. */
    public boolean isCompressed() {
        return hasEncoding("gzip");
    }

    private boolean hasEncoding(String name) {
        return name.equalsIgnoreCase(headers.get("content-encoding"));
    }

    private void allowOnly(String name, String value, HttpResponseStatus otherwise) throws HttpRefusal {
        if (!headers.getOrDefault(name, value).equalsIgnoreCase(value))
            throw new HttpRefusal(otherwise, "The header " + name + " must be " + value + ", or absent.");
    }

    private static List<String> segments(String path) throws HttpRefusal {
        List<String> segments = new ArrayList<>();
        for (String each : split(path, "/"))
            segments.add(unescape(each.replace("+", "%2B")));
        return List.copyOf(segments);
    }

    private static Map<String, List<String>> parameters(String query) throws HttpRefusal {
        Map<String, List<String>> parameters = new HashMap<>();
        for (String each : split(query, "&")) {
            String[] pair = each.split("=", 2);
            parameters.computeIfAbsent(unescape(pair[0]), _ -> new ArrayList<>())
                    .add(pair.length == 1 ? "" : unescape(pair[1]));
        }
        parameters.replaceAll((_, values) -> List.copyOf(values));
        return Map.copyOf(parameters);
    }

    private static List<String> split(String text, String separator) throws HttpRefusal {
        List<String> parts = Stream.of(text.split(separator)).filter(each -> !each.isEmpty()).toList();
        if (parts.size() > MAX_TARGET_PARTS)
            throw new HttpRefusal(HttpResponseStatus.REQUEST_URI_TOO_LONG,
                    "A URL may have at most " + MAX_TARGET_PARTS + " path segments, and as many parameters.");
        return parts;
    }

    /** Decodes to bytes first: Netty would replace invalid UTF-8, and so give different URLs the same name. */
    private static String unescape(String text) throws HttpRefusal {
        try {
            String bytes = QueryStringDecoder.decodeComponent(text, StandardCharsets.ISO_8859_1);
            return StandardCharsets.UTF_8.newDecoder().decode(StandardCharsets.ISO_8859_1.encode(bytes))
                    .toString();
        } catch (IllegalArgumentException | CharacterCodingException _) {
            throw new HttpRefusal(HttpResponseStatus.BAD_REQUEST,
                    "The URL has a malformed escape: encode text as UTF-8, and a percent sign as %25.");
        }
    }

    public HttpCall toCall(HttpCaller caller, String body) {
        return new HttpCall(caller, method, path, query, headers, body);
    }
}
