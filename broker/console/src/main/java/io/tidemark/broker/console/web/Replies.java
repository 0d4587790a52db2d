package io.tidemark.broker.console.web;

import gg.jte.Content;
import gg.jte.ContentType;
import gg.jte.TemplateEngine;
import gg.jte.output.StringOutput;
import io.tidemark.broker.http.HttpReply;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/** Builds replies. Each of them has the headers that confine what a browser does with it. */
public final class Replies {
    private static final Map<String, String> CONFINEMENT = Map.of("Content-Security-Policy",
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'", //
            "X-Content-Type-Options", "nosniff", //
            "Referrer-Policy", "same-origin", //
            "Cross-Origin-Resource-Policy", "same-origin", //
            "Cache-Control", "no-store");
    private static final TemplateEngine TEMPLATES = TemplateEngine.createPrecompiled(ContentType.Html);

    private Replies() {}

    public static HttpReply of(int status, Map<String, String> headers, ByteBuffer body) {
        Map<String, String> all = new HashMap<>(CONFINEMENT);
        all.putAll(headers);
        return new HttpReply(status, all, body);
    }

    public static HttpReply html(int status, View view) {
        StringOutput html = new StringOutput();
        content(view).writeTo(html);
        return of(status, Map.of("Content-Type", "text/html; charset=utf-8"), utf8(html.toString()));
    }

    public static HttpReply text(int status, String text) {
        return of(status, Map.of("Content-Type", "text/plain; charset=utf-8"), utf8(text));
    }

    public static HttpReply redirect(String location) {
        return of(303, Map.of("Location", location), utf8(""));
    }

    /** Returns a view as a part of another template. */
    public static Content content(View view) {
        return output -> TEMPLATES.render(view.template(), view, output);
    }

    private static ByteBuffer utf8(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
    }
}
