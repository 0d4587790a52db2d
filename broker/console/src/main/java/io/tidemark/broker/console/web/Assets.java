package io.tidemark.broker.console.web;

import io.tidemark.broker.http.HttpReply;
import io.tidemark.broker.http.RequestHead;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Serves the style sheets, scripts and images of the console's jar and of its libraries. */
final class Assets {
    private static final Pattern NAME = Pattern.compile("[a-z-]+\\.(css|js|svg)");
    private static final Map<String, String> TYPES = Map.of("css", "text/css", "js", "text/javascript", "svg",
            "image/svg+xml");
    private static final Map<String, String> LIBRARIES = Map.of( //
            "htmx.js", "htmx.org/2.0.11/dist/htmx.min.js", //
            "uplot.js", "uplot/1.6.30/dist/uPlot.iife.min.js", //
            "uplot.css", "uplot/1.6.30/dist/uPlot.min.css");

    private Assets() {}

    /** Returns the asset that a call names, if it names one. Blocks. */
    static Optional<HttpReply> find(RequestHead call) {
        Matcher name = NAME.matcher(call.path().getLast());
        if (call.path().size() != 3 || !call.path().get(1).equals("assets") || !name.matches())
            return Optional.empty();
        return read(name.group()).map(content -> {
            String tag = "\"" + Integer.toHexString(content.hashCode()) + "\"";
            Map<String, String> headers = Map.of("Content-Type", TYPES.get(name.group(1)) + "; charset=utf-8",
                    "Cache-Control", "no-cache", "ETag", tag);
            return tag.equals(call.headers().get("if-none-match"))
                    ? Replies.of(304, headers, ByteBuffer.allocate(0)) : Replies.of(200, headers, content);
        });
    }

    private static Optional<ByteBuffer> read(String name) {
        String path = LIBRARIES.containsKey(name) ? "/META-INF/resources/webjars/" + LIBRARIES.get(name)
                : "/console/" + name;
        try (InputStream content = Assets.class.getResourceAsStream(path)) {
            return content == null ? Optional.empty() : Optional.of(ByteBuffer.wrap(content.readAllBytes()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
