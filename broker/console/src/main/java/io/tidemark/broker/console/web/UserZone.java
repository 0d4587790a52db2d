package io.tidemark.broker.console.web;

import io.netty.handler.codec.http.cookie.Cookie;
import io.netty.handler.codec.http.cookie.ServerCookieDecoder;
import java.time.ZoneId;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The time zone in which a call shows and reads times. {@code console.js} stores the user's choice in a cookie. It is
 * bound to the thread of the call, so that no page can leave it out.
 */
public final class UserZone {
    private static final String COOKIE = "tidemark-zone";
    private static final ZoneId DEFAULT = ZoneId.of("UTC");
    private static final Set<String> KNOWN = Set.copyOf(ZoneId.getAvailableZoneIds());
    private static final ScopedValue<ZoneId> CURRENT = ScopedValue.newInstance();

    private UserZone() {}

    public static ZoneId current() {
        return CURRENT.orElse(DEFAULT);
    }

    /** Serves a call in the zone that its header Cookie names, or in UTC if this JVM knows no such zone. */
    static <T> T within(String cookies, Supplier<T> call) {
        ZoneId zone = ServerCookieDecoder.LAX.decodeAll(cookies).stream()
                .filter(each -> each.name().equals(COOKIE)).map(Cookie::value).filter(KNOWN::contains)
                .findFirst().map(ZoneId::of).orElse(DEFAULT);
        return ScopedValue.where(CURRENT, zone).call(call::get);
    }
}
