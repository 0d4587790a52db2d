package io.tidemark.broker.http;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.tidemark.common.config.Listener;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.Voter;
import io.tidemark.common.config.key.ListenerKeys;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The names by which a port without TLS and logins may be asked. The owner of a web page can point any other name at
 * this machine (DNS rebinding), and no other header shows reliably whether a browser has sent a request. Immutable.
 */
public final class KnownHosts {
    /** Addresses, and names that nobody can register, such as those of containers. */
    private static final Pattern PRIVATE_HOST = Pattern
            .compile("(?i)[^.]*|[\\d.]+|\\[.*]|.*\\.(localhost|internal|svc|cluster\\.local)");
    private static final Pattern PORT = Pattern.compile("\\.?(:\\d*)?$");

    private final Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

    /**
     * Collects the names in a node's file. May block, to look up the machine's name.
     *
     * @param boundHost the host to which the port is bound
     */
    public KnownHosts(NodeConfig config, String boundHost) {
        names.add(boundHost);
        names.addAll(config.get(ListenerKeys.HTTP_ALLOWED_HOSTS));
        config.listeners().advertised().stream().map(Listener::advertisedHost).forEach(names::add);
        config.listeners().bound().stream().map(Listener::host).forEach(names::add);
        config.voters().stream().map(Voter::host).forEach(names::add);
        config.bootstrapServers().stream().map(InetSocketAddress::getHostString).forEach(names::add);
    }

    /** Refuses a request whose header Host has another name. */
    void check(Map<String, String> headers) throws HttpRefusal {
        String host = hostOf(headers.getOrDefault("host", ""));
        if (!PRIVATE_HOST.matcher(host).matches() && !names.contains(host))
            throw refusal("Host");
    }

    /** Removes the port, and the dot that ends an absolute name. */
    static String hostOf(String authority) {
        return PORT.matcher(authority).replaceFirst("");
    }

    static HttpRefusal refusal(String header) {
        return new HttpRefusal(HttpResponseStatus.FORBIDDEN, "The header " + header
                + " names another site. If that is a name of this node, add it to http.allowed.hosts.");
    }
}
