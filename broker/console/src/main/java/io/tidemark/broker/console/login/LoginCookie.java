package io.tidemark.broker.console.login;

import io.netty.handler.codec.http.cookie.Cookie;
import io.netty.handler.codec.http.cookie.ServerCookieDecoder;
import io.tidemark.broker.console.web.Replies;
import io.tidemark.broker.http.HttpReply;
import io.tidemark.broker.http.RequestHead;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** A cookie without a path, so that a browser sends it to the console's pages, behind whichever prefix. */
record LoginCookie(String name, boolean isSecure, Optional<Duration> lifetime) {
    /** Returns its value in a request; empty if it is missing. */
    String read(RequestHead request) {
        return ServerCookieDecoder.LAX.decodeAll(request.headers().getOrDefault("cookie", "")).stream()
                .filter(each -> each.name().equals(name)).map(Cookie::value).findFirst().orElse("");
    }

    HttpReply setAndRedirect(RequestHead request, String value, String location) {
        boolean isBehindTls = request.headers().getOrDefault("origin", "").startsWith("https:");
        String cookie = name + "=" + value + "; HttpOnly; SameSite=Lax"
                + (isSecure || isBehindTls ? "; Secure" : "") + (value.isEmpty() ? "; Max-Age=0"
                        : lifetime.map(each -> "; Max-Age=" + each.toSeconds()).orElse(""));
        return Replies.of(303, Map.of("Location", location, "Set-Cookie", cookie), ByteBuffer.allocate(0));
    }
}
