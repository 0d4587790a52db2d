package io.tidemark.broker.http;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.ListenerKeys;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Refuses what a foreign web page can make a browser send: requests from another origin, and requests for a name that
 * the page's owner has pointed at this machine (DNS rebinding). TLS and logins each defeat the latter. Immutable.
 */
final class BrowserGuard {
    private static final Pattern SCHEME = Pattern.compile("^https?://");

    private final Set<String> allowed = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    /** Null if TLS or logins protect the listener. */
    private final @Nullable KnownHosts hosts;

    BrowserGuard(NodeConfig config, HttpEndpoint endpoint) {
        allowed.addAll(config.get(ListenerKeys.HTTP_ALLOWED_HOSTS));
        hosts = endpoint.isOpen() ? new KnownHosts(config, endpoint.host()) : null;
    }

    void check(Map<String, String> headers) throws HttpRefusal {
        checkHost(headers);
        if (foreignPage(headers).filter(page -> !allowed.contains(KnownHosts.hostOf(page))).isPresent())
            throw KnownHosts.refusal("Origin");
    }

    /** Checks a request for records whose origin, if it has one, is not listed. */
    void checkRecords(Map<String, String> headers) throws HttpRefusal {
        if (foreignPage(headers).isPresent())
            throw new HttpRefusal(HttpResponseStatus.FORBIDDEN,
                    "The header Origin names another site. To allow it, add it to http.records.allowed.origins.");
        checkHost(headers);
    }

    /** Returns the host and port of the page that has sent a request, unless it is of the same origin. */
    private static Optional<String> foreignPage(Map<String, String> headers) {
        // A proxy may have rewritten Host; then only the browser can compare the two.
        return Optional.ofNullable(headers.get("origin"))
                .filter(_ -> !"same-origin".equals(headers.get("sec-fetch-site")))
                .map(origin -> SCHEME.matcher(origin).replaceFirst(""))
                .filter(page -> !page.equalsIgnoreCase(headers.getOrDefault("host", "")));
    }

    /** Checks a request for a page more strictly, after {@link #check}: cookies go to all ports of a host. */
    void checkPage(RequestHead request) throws HttpRefusal {
        if (!request.method().equals("GET")
                && !request.headers().getOrDefault("sec-fetch-site", "same-origin").equals("same-origin"))
            throw KnownHosts.refusal("Origin");
    }

    private void checkHost(Map<String, String> headers) throws HttpRefusal {
        if (hosts != null)
            hosts.check(headers);
    }
}
