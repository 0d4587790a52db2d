package io.tidemark.common.config;

import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.ConfigValues;
import io.tidemark.common.config.key.DefaultValue;
import io.tidemark.common.config.key.ListenerOverrides;
import io.tidemark.common.config.key.NearestName;
import io.tidemark.common.config.key.NodeKeys;
import io.tidemark.common.config.key.Parsed;
import io.tidemark.common.config.key.SecurityKeys;
import io.tidemark.common.config.key.UnsupportedKeyReasons;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.security.auth.SecurityProtocol;

/**
 * Finds settings that are meant to restrict access and would have no effect: security classes that cannot be loaded,
 * misspelled keys, prefixes that match no listener or mechanism, and keys that lack the listener or the authorizer
 * that would apply them. Other settings without effect only cause a warning. Immutable; safe on any thread.
 */
public final class IgnoredRestrictions {
    /** The keys without which a node admits more than with them. */
    static final List<String> RESTRICTING = withThoseOfFeatures("alter.config.policy.class.name",
            "authorizer.class.name",
            "client.quota.callback.class", "connections.max.reauth.ms", "create.topic.policy.class.name",
            "delegation.token.expiry.time.ms", "delegation.token.max.lifetime.ms",
            "http.security.listener.name",
            "listener.security.protocol.map", "listeners", "max.connection.creation.rate", "max.connections",
            "max.connections.per.ip", "max.connections.per.ip.overrides",
            "principal.builder.class",
            "sasl.enabled.mechanisms", "sasl.oauthbearer.expected.audience",
            "sasl.oauthbearer.expected.issuer",
            "sasl.oauthbearer.jwks.endpoint.url", "sasl.server.callback.handler.class", "ssl.cipher.suites",
            "ssl.client.auth", "ssl.enabled.protocols", "ssl.principal.mapping.rules",
            "ssl.truststore.certificates", "ssl.truststore.location");

    private static final String KAFKA = "org.apache.kafka.common.security.";

    /** Keys that a node does not read, with the classes whose behavior it has anyway. */
    static final Map<String, List<String>> BUILT_IN_CLASSES = Map.of(
            "security.providers", List.of(),
            "ssl.engine.factory.class", List.of(KAFKA + "ssl.DefaultSslEngineFactory"),
            "sasl.oauthbearer.jwt.retriever.class", List.of(KAFKA + "oauthbearer.DefaultJwtRetriever",
                    KAFKA + "oauthbearer.ClientCredentialsJwtRetriever",
                    KAFKA + "oauthbearer.FileJwtRetriever"),
            "sasl.oauthbearer.jwt.validator.class", List.of(KAFKA + "oauthbearer.DefaultJwtValidator",
                    KAFKA + "oauthbearer.BrokerJwtValidator"));

    private static final String CLIENT_AUTH = "ssl.client.auth";

    /** What the keys of all connection limits begin with. */
    private static final String CONNECTION_LIMITS = "max.connection";
    private static final String ENABLED_MECHANISMS = "sasl.enabled.mechanisms";
    private static final String JAAS = "sasl.jaas.config";
    private static final Set<String> MECHANISMS = Set.of("plain", "scram-sha-256", "scram-sha-512",
            "oauthbearer",
            "gssapi");

    /** The keys that are read with the prefix of a mechanism begin with one of these. */
    private static final List<String> OF_MECHANISMS = List.of("sasl.oauthbearer.", "sasl.server.", JAAS,
            "connections.max.reauth.ms");

    /** The keys whose values are fixed on a controller listener, or that it has no use for, begin with one of these. */
    private static final List<String> NOT_OF_CONTROLLERS = List.of(CLIENT_AUTH, "ssl.enabled.protocols",
            "sasl.", CONNECTION_LIMITS);

    /** The first words that the variables of other images leave before a key, as in {@code KAFKA_CFG_SSL_CLIENT_AUTH}. */
    private static final Pattern IMAGE_PREFIX = Pattern.compile("^(kafka\\.)?(cfg\\.)?");

    /** An item of {@code listeners} that is named after a protocol with TLS or logins. */
    private static final Pattern SECURED_ADDRESS = Pattern.compile("(?i)(SSL|SASL_PLAINTEXT)://");

    /** The first words of a name that has the prefix of a mechanism without that of a listener. */
    private static final Set<String> MECHANISM_WORDS = Set.of("plain", "scram", "oauthbearer");

    /** How many characters of a key may be wrong for a name to count as its misspelling. */
    private static final int MAX_TYPOS = 2;

    /** The bound on the words before a key that are searched. */
    private static final int MAX_PREFIX_WORDS = 12;

    private final Listeners listeners;

    /** The names of the protocols by those of the listeners, both in capitals. */
    private final Map<String, String> mapped;

    /** @param protocolMap the value of {@code listener.security.protocol.map} */
    IgnoredRestrictions(Listeners listeners, String protocolMap) {
        this.listeners = listeners;
        mapped = protocols(protocolMap);
    }

    private static List<String> withThoseOfFeatures(String... keys) {
        return Stream.concat(Stream.of(keys), NodeKeys.features().stream()
                .flatMap(each -> each.restrictions().stream()).map(ConfigKey::name)).toList();
    }

    private static Map<String, String> protocols(String protocolMap) {
        Map<String, String> protocols = new HashMap<>();
        for (String pair : protocolMap.toUpperCase(Locale.ROOT).split(",")) {
            String[] parts = pair.split(":", 2);
            protocols.put(parts[0].strip(), parts[parts.length - 1].strip());
        }
        return protocols;
    }

    /** The problem of a line of the file whose name is not a key of the node; empty if it has none. */
    Optional<String> inFile(String name, String value) {
        if (value.isEmpty())
            return Optional.empty();
        Optional<ConfigKey<?>> key = name.startsWith(ListenerOverrides.PREFIX) ? ListenerOverrides.keyOf(name)
                : Optional.empty();
        if (key.isEmpty())
            return unknownName(name, value);
        String keyName = key.get().name();
        return restricts(keyName, value) ? wrongPrefix(name, keyName, value, true) : Optional.empty();
    }

    /**
     * The problems of the keys that a file sets without a prefix.
     *
     * @param hasOwnClientAuth whether {@code ssl.client.auth} is set with the prefix of a listener
     */
    List<String> withoutPrefix(ConfigValues values, Predicate<String> hasOwnClientAuth) {
        return Stream.of(missingAuthorizer(values), missingSasl(values),
                ignoredClientAuth(values.get(SecurityKeys.SSL_CLIENT_AUTH), hasOwnClientAuth))
                .flatMap(Optional::stream).toList();
    }

    private static Optional<String> missingAuthorizer(ConfigValues values) {
        if (!values.get(SecurityKeys.AUTHORIZER_CLASS_NAME).isEmpty())
            return Optional.empty();
        String reason = "without " + SecurityKeys.AUTHORIZER_CLASS_NAME + ", every client may do everything";
        ConfigKey<Boolean> allowEveryone = SecurityKeys.ALLOW_EVERYONE_IF_NO_ACL_FOUND;
        if (!values.get(SecurityKeys.SUPER_USERS).isBlank())
            return refusal(SecurityKeys.SUPER_USERS.name(), reason);
        return values.isSet(allowEveryone) && !values.get(allowEveryone)
                ? refusal(allowEveryone.name(), reason)
                : Optional.empty();
    }

    private Optional<String> missingSasl(ConfigValues values) {
        // Kafka's documented default is in many files that have no use for it.
        List<String> mechanisms = values.get(SecurityKeys.SASL_ENABLED_MECHANISMS);
        boolean isChosen = !mechanisms.isEmpty()
                && !isDefault(SecurityKeys.SASL_ENABLED_MECHANISMS, String.join(",", mechanisms));
        return isChosen && isBrokerWithout("SASL")
                ? refusal(ENABLED_MECHANISMS, "no listener has the protocol SASL_SSL or SASL_PLAINTEXT")
                : Optional.empty();
    }

    /** Without a prefix the key does not apply to SASL_SSL (KIP-684), so such a listener must have its own value. */
    private Optional<String> ignoredClientAuth(String value, Predicate<String> hasOwnClientAuth) {
        if (!value.equals("required"))
            return Optional.empty();
        if (isBrokerWithout("SSL"))
            return refusal(CLIENT_AUTH, "no listener uses TLS");
        return listeners.ofClients().stream().filter(each -> each.protocol() == SecurityProtocol.SASL_SSL)
                .map(Listener::name).filter(hasOwnClientAuth.negate()).findFirst()
                .flatMap(name -> refusal(CLIENT_AUTH, "the listener " + name + " has SASL_SSL, so it needs "
                        + ListenerOverrides.PREFIX + name.toLowerCase(Locale.ROOT) + "." + CLIENT_AUTH
                        + " with the value required or none"));
    }

    /** A node that is only a controller may have the lines of the brokers, with which it shares a file. */
    private boolean isBrokerWithout(String partOfProtocol) {
        return !listeners.ofClients().isEmpty() && Stream
                .concat(listeners.ofClients().stream().map(each -> each.protocol().name),
                        listeners.controllerNames().stream().map(name -> mapped.getOrDefault(name, "")))
                .noneMatch(protocol -> protocol.contains(partOfProtocol));
    }

    /** The problem of a dynamic config of this broker; empty if it has none. */
    Optional<String> atRunTime(String name, String value, Predicate<String> hasOwnClientAuth) {
        if (name.equals(CLIENT_AUTH))
            return ignoredClientAuth(value, hasOwnClientAuth);
        if (!name.startsWith(ListenerOverrides.PREFIX))
            return name.equals(JAAS) ? refusal(name, "it needs the prefix of a listener and a mechanism")
                    : Optional.empty();
        String key = ListenerOverrides.keyOf(name).map(ConfigKey::name).orElse("");
        if (!key.equals(JAAS))
            return restricts(key, value) ? wrongPrefix(name, key, value, false) : Optional.empty();
        // A new JAAS line is how passwords are revoked.
        if (listeners.controllerNames().stream()
                .anyMatch(ListenerOverrides.listenerOf(name)::equalsIgnoreCase))
            return refusal(name,
                    "the logins of the controller listener are read from the file, at the start");
        return mechanismOf(name, key).isEmpty()
                ? refusal(name, "it needs the mechanism after the name of the listener")
                : wrongPrefix(name, key, value, false);
    }

    /** Whether a node admits less with this value of a key than without it. */
    public static boolean restricts(String key, String value) {
        return switch (key) {
            case "listeners" -> SECURED_ADDRESS.matcher(value).find();
            case "listener.security.protocol.map" ->
                !protocols(value).values().stream().allMatch(SecurityProtocol.PLAINTEXT.name::equals);
            case ENABLED_MECHANISMS -> true;
            default -> RESTRICTING.contains(key)
                    && NodeKeys.find(key).filter(each -> isDefault(each, value)).isEmpty();
        };
    }

    private static boolean isDefault(ConfigKey<?> key, String text) {
        return key.defaultValue() instanceof DefaultValue.Fixed<?> fixed
                && key.parse(text) instanceof Parsed.Good<?>(Object value) && value.equals(fixed.value());
    }

    private Optional<String> wrongPrefix(String name, String key, String value, boolean isFile) {
        String listener = ListenerOverrides.listenerOf(name);
        if (!listeners.isKnown(listener))
            return isFile && (isOfOtherNodes(listener) || !couldApplyHere(key)) ? Optional.empty()
                    : refusal(name, "this node has no listener " + ConfigKey.quote(listener) + ", only "
                            + String.join(", ", listeners.names().stream().sorted().toList()));
        String mechanism = mechanismOf(name, key);
        if (!mechanism.isEmpty() && OF_MECHANISMS.stream().noneMatch(key::startsWith))
            return refusal(name, key + " is set for a whole listener, not for " + ConfigKey.quote(mechanism));
        if (!mechanism.isEmpty() && !MECHANISMS.contains(mechanism))
            return refusal(name, ConfigKey.quote(mechanism) + " is not a SASL mechanism");
        if (key.startsWith(CONNECTION_LIMITS)
                && listeners.ofControllers().stream()
                        .anyMatch(each -> each.name().equalsIgnoreCase(listener)))
            return refusal(name, "the controller listener has a fixed limit of connections");
        if (key.equals(ENABLED_MECHANISMS) && listeners.ofClients().stream().anyMatch(
                each -> each.name().equalsIgnoreCase(listener) && !each.protocol().name.startsWith("SASL")))
            return refusal(name, "the listener does not use SASL");
        boolean isUnencrypted = listeners.find(listener).map(Listener::protocol)
                .filter(each -> each == SecurityProtocol.PLAINTEXT || each == SecurityProtocol.SASL_PLAINTEXT)
                .isPresent();
        return key.equals(CLIENT_AUTH) && value.equals("required") && isUnencrypted
                ? refusal(name, "the listener does not use TLS")
                : Optional.empty();
    }

    private static String mechanismOf(String name, String key) {
        int start = ListenerOverrides.PREFIX.length() + ListenerOverrides.listenerOf(name).length() + 1;
        return name.substring(start, Math.max(start, name.length() - key.length() - 1))
                .toLowerCase(Locale.ROOT);
    }

    /**
     * Nodes may share lines for listeners that only some of them bind; the protocol map names these. The protocol of a
     * listener here is not such a name, though it is in most maps: it was written instead of the listener's name.
     */
    private boolean isOfOtherNodes(String listener) {
        return mapped.containsKey(listener.toUpperCase(Locale.ROOT))
                && listeners.bound().stream()
                        .noneMatch(each -> each.protocol().name.equalsIgnoreCase(listener));
    }

    /** Whether the key would matter with the name of one of this node's listeners; otherwise the line is a leftover. */
    private boolean couldApplyHere(String key) {
        Stream<String> ofClients = listeners.ofClients().stream().map(each -> each.protocol().name);
        Stream<String> ofControllers = NOT_OF_CONTROLLERS.stream().anyMatch(key::startsWith) ? Stream.empty()
                : listeners.controllerNames().stream().map(name -> mapped.getOrDefault(name, ""));
        return Stream.concat(ofClients, ofControllers).anyMatch(protocol -> matters(key, protocol));
    }

    /** Certificates that are required matter on each listener: without TLS they stop the start. */
    private static boolean matters(String key, String protocol) {
        if (key.startsWith("ssl."))
            return key.equals(CLIENT_AUTH) || protocol.endsWith("SSL");
        return !key.startsWith("sasl.") || protocol.startsWith("SASL");
    }

    private Optional<String> unknownName(String name, String value) {
        String normal = IMAGE_PREFIX.matcher(name.toLowerCase(Locale.ROOT).replaceAll("[_-]", "."))
                .replaceFirst("");
        for (String rest : candidates(normal)) {
            List<String> builtIn = BUILT_IN_CLASSES.get(rest);
            if (builtIn != null)
                return builtIn.contains(value) ? Optional.empty()
                        : refusal(name, "the class " + ConfigKey.quote(value) + " cannot be loaded");
            Optional<String> meant = RESTRICTING.stream().filter(key -> resembles(rest, key)).findFirst();
            if (meant.isPresent())
                return restricts(meant.get(), value) ? refusal(name, correction(meant.get()))
                        : Optional.empty();
        }
        return Optional.empty();
    }

    /** The name itself and, if it begins like the prefix of a listener or mechanism, what follows each of its dots. */
    private List<String> candidates(String name) {
        String first = name.split("\\.", 2)[0];
        boolean hasPrefix = isNear(first, "listener") || listeners.isKnown(first)
                || MECHANISM_WORDS.contains(first);
        return !hasPrefix || first.equals(name) ? List.of(name)
                : Stream.iterate(name, rest -> rest.contains("."),
                        rest -> rest.substring(rest.indexOf('.') + 1))
                        .limit(MAX_PREFIX_WORDS).toList();
    }

    private static boolean resembles(String name, String key) {
        boolean isOtherKey = !name.equals(key)
                && (NodeKeys.find(name).isPresent() || UnsupportedKeyReasons.reason(name).isPresent());
        return !isOtherKey && (isNear(name, key) || key.equals(name + ".name")
                || (key.equals(CLIENT_AUTH) && name.startsWith(key)));
    }

    private static boolean isNear(String given, String name) {
        return Math.abs(given.length() - name.length()) <= MAX_TYPOS
                && NearestName.distance(given, name) <= MAX_TYPOS;
    }

    private static String correction(String key) {
        return NodeKeys.find(key).filter(ConfigKey::isPerListener).isPresent()
                ? "the key is " + key + ", or " + ListenerOverrides.PREFIX + "NAME." + key
                        + " for one listener"
                : "the key is " + key + ", without a prefix";
    }

    private static Optional<String> refusal(String name, String reason) {
        return Optional
                .of(ConfigKey.quote(name) + " is a security setting that would have no effect: " + reason
                        + ". Correct or remove it.");
    }
}
