package io.tidemark.broker.http;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.tidemark.common.config.Listener;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.ListenerKeys;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Refuses what a foreign web page can make a browser send: requests from another origin, and requests for a name that
 * the page's owner has pointed at this machine (DNS rebinding). TLS and logins each defeat the latter. Immutable.
 */
final class BrowserGuard {
    /** Addresses, and names that nobody can register, such as those of containers. */
    private static final Pattern PRIVATE_HOST = Pattern
            .compile("[^.]*|[\\d.]+|\\[.*]|.*\\.(localhost|internal|svc|cluster\\.local)");
    private static final Pattern SCHEME = Pattern.compile("^https?://");
    private static final Pattern PORT = Pattern.compile(":\\d*$");

    private final Set<String> allowed = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    private final Set<String> own = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    private final boolean checksHost;
    private final boolean isLoopback;

    BrowserGuard(NodeConfig config, HttpEndpoint endpoint, boolean isLoopback) {
        allowed.addAll(config.get(ListenerKeys.HTTP_ALLOWED_HOSTS));
        own.add(endpoint.host());
        config.listeners().advertised().stream().map(Listener::host).forEach(own::add);
        checksHost = endpoint.isOpen();
        this.isLoopback = isLoopback;
    }

    void check(Map<String, String> headers) throws HttpRefusal {
        String authority = headers.getOrDefault("host", "");
        if (checksHost && !isKnown(hostOf(authority)) && mayBeFromPage(headers))
            throw refusal("Host");
        if (foreignPage(headers).filter(page -> !allowed.contains(hostOf(page))).isPresent())
            throw refusal("Origin");
    }

    /** Checks a request for records whose origin, if it has one, is not listed. */
    void checkRecords(Map<String, String> headers) throws HttpRefusal {
        if (foreignPage(headers).isPresent())
            throw new HttpRefusal(HttpResponseStatus.FORBIDDEN,
                    "The header Origin names another site. To allow it, add it to http.records.allowed.origins.");
        // A page can forge User-Agent, and sends no Origin with a GET to its own name.
        if (checksHost && !isKnown(hostOf(headers.getOrDefault("host", ""))))
            throw refusal("Host");
    }

    /** Returns the host and port of the page that has sent a request, unless it is of the same origin. */
    private static Optional<String> foreignPage(Map<String, String> headers) {
        // A proxy may have rewritten Host; then only the browser can compare the two.
        return Optional.ofNullable(headers.get("origin"))
                .filter(_ -> !"same-origin".equals(headers.get("sec-fetch-site")))
                .map(origin -> SCHEME.matcher(origin).replaceFirst(""))
                .filter(page -> !page.equalsIgnoreCase(headers.getOrDefault("host", "")));
    }

    /** Checks a request for a page more strictly: a page can forge User-Agent, and cookies go to all ports of a host. */
    void checkPage(RequestHead request) throws HttpRefusal {
        Map<String, String> headers = request.headers();
        if (checksHost && !isKnown(hostOf(headers.getOrDefault("host", ""))))
            throw refusal("Host");
        if (!request.method().equals("GET")
                && !headers.getOrDefault("sec-fetch-site", "same-origin").equals("same-origin"))
            throw refusal("Origin");
    }

    private boolean isKnown(String host) {
        return PRIVATE_HOST.matcher(host).matches() || own.contains(host) || allowed.contains(host);
    }

    /** Other machines and proxies may use any name. A page can set X-Forwarded-For, but not Via. */
    private boolean mayBeFromPage(Map<String, String> headers) {
        return (isLoopback && !headers.containsKey("via")) || headers.containsKey("origin")
                || headers.getOrDefault("user-agent", "").startsWith("Mozilla/");
    }

    private static String hostOf(String authority) {
        return PORT.matcher(authority).replaceFirst("");
    }

    private static HttpRefusal refusal(String header) {
        return new HttpRefusal(HttpResponseStatus.FORBIDDEN, "The header " + header
                + " names another site. If that is a name of this node, add it to http.allowed.hosts.");
    }
}
