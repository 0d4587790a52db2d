package io.tidemark.broker.node;

import io.tidemark.common.config.Listener;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.SecurityKeys;
import io.tidemark.common.tls.TlsSettings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/**
 * Something that keeps clients out of a node, and that a missing line of its file would switch off.
 *
 * @param listener the name of the listener that has it; empty for the authorizer
 */
record Protection(Kind kind, String listener) {
    static final Protection AUTHORIZER = new Protection(Kind.AUTHORIZER, "");

    /** The names are stored. */
    enum Kind {
        AUTHORIZER, TLS, SASL, CERTIFICATES, TRUSTSTORE;

        /** Whether either keeps out clients that the cluster does not know. */
        private boolean isAlternativeTo(Kind other) {
            return this == other || (isLogin() && other.isLogin());
        }

        private boolean isLogin() {
            return this == SASL || this == CERTIFICATES;
        }
    }

    /** Returns what a file asks for. */
    static List<Protection> of(NodeConfig config) {
        List<Protection> all = new ArrayList<>();
        if (!config.get(SecurityKeys.AUTHORIZER_CLASS_NAME).isEmpty())
            all.add(AUTHORIZER);
        for (Listener each : config.listeners().bound()) {
            all.addAll(ofProtocol(each.name(), each.protocol()));
            if (!hasTls(each.protocol()))
                continue;
            TlsSettings tls = TlsSettings.of(config, each.name(), each.protocol());
            if (!tls.requiresCertificate() && !config.listeners().ofControllers().contains(each))
                continue;
            all.add(new Protection(Kind.CERTIFICATES, each.name()));
            if (tls.hasAuthorities())
                all.add(new Protection(Kind.TRUSTSTORE, each.name()));
        }
        return all;
    }

    /** Returns what follows from the protocol of a listener alone. */
    static List<Protection> ofProtocol(String listener, SecurityProtocol protocol) {
        List<Protection> all = new ArrayList<>();
        if (hasTls(protocol))
            all.add(new Protection(Kind.TLS, listener));
        if (protocol == SecurityProtocol.SASL_SSL || protocol == SecurityProtocol.SASL_PLAINTEXT)
            all.add(new Protection(Kind.SASL, listener));
        return all;
    }

    private static boolean hasTls(SecurityProtocol protocol) {
        return protocol == SecurityProtocol.SSL || protocol == SecurityProtocol.SASL_SSL;
    }

    /** Returns those of the earlier protections that a file lacks. */
    static List<Protection> lost(Collection<Protection> earlier, NodeConfig config) {
        List<Protection> present = of(config);
        return earlier.stream().filter(each -> !each.isAmong(present, config)).toList();
    }

    /** A listener may be removed or renamed, unless that leaves the clients only listeners without its protection. */
    private boolean isAmong(List<Protection> present, NodeConfig config) {
        if (kind == Kind.AUTHORIZER || config.listeners().find(listener).isPresent())
            return present.contains(this);
        if (config.listeners().controllerNames().contains(listener))
            return true;
        List<String> ofClients = config.listeners().ofClients().stream().map(Listener::name).toList();
        return ofClients.isEmpty() || kind == Kind.TRUSTSTORE || present.stream()
                .anyMatch(each -> ofClients.contains(each.listener) && kind.isAlternativeTo(each.kind));
    }

    /** Parses a {@link #line}; empty if it is none, or one of a later release. */
    static Optional<Protection> parse(String line) {
        String[] words = line.split(" ", 2);
        return Stream.of(Kind.values()).filter(each -> each.name().equals(words[0])).findFirst()
                .map(kind -> new Protection(kind, words.length == 1 ? "" : words[1]));
    }

    String line() {
        return (kind + " " + listener).strip();
    }

    /** Returns its name in a sentence for the operator. */
    String describe() {
        return switch (kind) {
            case AUTHORIZER -> SecurityKeys.AUTHORIZER_CLASS_NAME.name();
            case TLS -> "TLS on " + listener;
            case SASL -> "logins on " + listener;
            case CERTIFICATES -> "required client certificates on " + listener;
            case TRUSTSTORE -> "a truststore for " + listener;
        };
    }
}
