package io.tidemark.broker.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import java.util.Map;
import java.util.Optional;

/** The listener's parser of URLs and headers, for targets in other packages. */
public final class RequestHeads {
    private RequestHeads() {}

    /** Leaves out empty headers. Returns nothing if Netty or the listener refuses the request. */
    public static Optional<RequestHead> parse(HttpMethod method, String url, Map<String, String> headers) {
        HttpRequest request;
        try {
            request = new DefaultHttpRequest(HttpVersion.HTTP_1_1, method, received(url));
            headers.forEach((name, value) -> {
                if (!value.isEmpty())
                    request.headers().add(name, received(value));
            });
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
        try {
            return Optional.of(RequestHead.of(request));
        } catch (HttpRefusal _) {
            return Optional.empty();
        }
    }

    /** Netty makes a character of each byte. */
    private static String received(String text) {
        return new String(text.getBytes(UTF_8), ISO_8859_1);
    }
}
