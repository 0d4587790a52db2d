package io.tidemark.deploy.container;

import io.tidemark.common.admin.CommandException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Translates the variables of bitnami/kafka into those of Kafka's own images. That image also has variables from which
 * its scripts derive logins, certificates and ids; a node refuses these, and names the keys that replace them.
 */
record BitnamiVariables(Map<String, String> environment) {
    private static final String PREFIX = "KAFKA_CFG_";
    private static final String INITIAL_CONTROLLERS = "KAFKA_INITIAL_CONTROLLERS";
    private static final Pattern NOT_A_KEY = Pattern
            .compile("KAFKA_((KRAFT_)?CLUSTER_ID|ENABLE_KRAFT|CLIENT_LISTENER_NAME)");
    private static final Pattern MAY_ENABLE_TLS = Pattern
            .compile(PREFIX + "(LISTENERS|LISTENER_SECURITY_PROTOCOL_MAP|.*SSL_.*)");
    private static final String USE_JAAS = "put the logins into KAFKA_CFG_LISTENER_NAME_<LISTENER>_PLAIN_SASL_JAAS_CONFIG";

    /** These restrict access, and only Bitnami's image has them. */
    private static final List<Unsupported> RESTRICTIONS = List.of(
            new Unsupported("KAFKA_CLIENT_(USERS|PASSWORDS)(_FILE)?", USE_JAAS),
            new Unsupported("KAFKA_TLS_CLIENT_AUTH(_FILE)?", "set KAFKA_CFG_SSL_CLIENT_AUTH"),
            new Unsupported("KAFKA_TLS_.+_CLIENT_AUTH",
                    "set KAFKA_CFG_LISTENER_NAME_<LISTENER>_SSL_CLIENT_AUTH"),
            new Unsupported("KAFKA_MOUNTED_CONF_DIR(_FILE)?", "mount that folder at /bitnami/kafka/config"));

    /** A container that does not follow Bitnami's convention may have its own use for these. */
    private static final List<Unsupported> OF_SCRIPTS = List.of(
            new Unsupported("KAFKA_((INTER_)?BROKER|CONTROLLER)_(USER|PASSWORD)(_FILE)?", USE_JAAS),
            new Unsupported("KAFKA_(CERTIFICATE_PASSWORD|TLS_TYPE|TLS_TRUSTSTORE_FILE)(_FILE)?",
                    "set KAFKA_CFG_SSL_KEYSTORE_LOCATION and the other keys of the stores"),
            new Unsupported("(KAFKA_)?(NODE_ID|BROKER_ID|CONTROLLER_QUORUM_VOTERS)_COMMAND",
                    "set the key to the command's result"),
            new Unsupported(
                    "KAFKA_((KRAFT_)?CLUSTER_ID|INITIAL_CONTROLLERS|CFG_SASL_ENABLED_MECHANISMS|OPTS)_FILE",
                    "set the variable without _FILE"),
            new Unsupported("KAFKA_LOGS_DIRS", "set KAFKA_CFG_LOG_DIRS"));

    private record Unsupported(String namePattern, String remedy) {}

    /** Whether the container follows Bitnami's convention. */
    boolean areUsed() {
        return environment.keySet().stream().anyMatch(name -> name.startsWith(PREFIX));
    }

    /** The id for a node that has no data yet. */
    Optional<String> clusterId() {
        return Stream.of("KAFKA_CLUSTER_ID", "KAFKA_KRAFT_CLUSTER_ID")
                .filter(name -> areUsed() && !value(name).isEmpty()).map(this::value).findFirst();
    }

    /** Returns all variables of the container, under the names that Kafka's images have for them. */
    KafkaVariables translate() throws CommandException {
        refuse(RESTRICTIONS);
        if (!areUsed())
            return new KafkaVariables(environment);
        refuse(OF_SCRIPTS);
        Map<String, String> translated = new TreeMap<>();
        Map<String, String> origins = new TreeMap<>();
        for (String name : environment.keySet().stream().filter(this::maySetKey).sorted().toList()) {
            String value = name.equals(INITIAL_CONTROLLERS) ? withoutDirectoryIds(value(name)) : value(name);
            String otherName = origins.put(rename(name), name);
            String otherValue = translated.put(rename(name), value);
            if (otherValue != null && !otherValue.equals(value))
                throw new ConflictingSettings(
                        "%s and %s set one key to different values. Remove one of the two"
                                .formatted(otherName, name));
        }
        return new KafkaVariables(translated);
    }

    private void refuse(List<Unsupported> variables) throws CommandException {
        for (Unsupported each : variables) {
            List<String> names = environment.keySet().stream()
                    .filter(name -> name.matches(each.namePattern()) && !value(name).isEmpty()).sorted()
                    .toList();
            if (!names.isEmpty())
                throw new CommandException("%s would have no effect in this image. Instead, %s"
                        .formatted(String.join(", ", names), each.remedy()));
        }
    }

    private boolean maySetKey(String name) {
        return name.equals(INITIAL_CONTROLLERS) ? !value(name).isEmpty() : !NOT_A_KEY.matcher(name).matches();
    }

    /** Bitnami has no escape for an underscore, but keeps the one in the names of these two listeners. */
    private static String rename(String name) {
        if (name.equals(INITIAL_CONTROLLERS))
            return "KAFKA_CONTROLLER_QUORUM_VOTERS";
        if (!name.startsWith(PREFIX))
            return name;
        return "KAFKA_" + name.substring(PREFIX.length()).replaceAll("SASL_(SSL|PLAINTEXT)", "SASL__$1");
    }

    /** Turns each ID@HOST:PORT:DIRECTORY into a voter. */
    private static String withoutDirectoryIds(String controllers) {
        return controllers.replaceAll("(:\\d+):[\\w-]+\\s*(?=,|$)", "$1");
    }

    /** Refuses settings with which Bitnami's image would form another cluster, or admit fewer clients. */
    void requireSameMeaning(Map<String, String> settings) throws CommandException {
        if (areUsed() && !settings.getOrDefault("zookeeper.connect", "").isEmpty()
                && !UnreadVariables.namesQuorum(settings))
            throw new CommandException(
                    "Tidemark does not use ZooKeeper, so each node would form a cluster of its own."
                            + " Remove the variable for zookeeper.connect, and for several nodes set"
                            + " KAFKA_CFG_CONTROLLER_QUORUM_VOTERS");
        boolean hasTls = environment.keySet().stream().anyMatch(MAY_ENABLE_TLS.asMatchPredicate())
                && settings.keySet().stream().anyMatch(key -> key.contains("ssl.keystore."));
        if (hasTls && settings.getOrDefault("ssl.client.auth", "").isEmpty())
            throw new CommandException(
                    "Bitnami's image requires client certificates by default, and this one does"
                            + " not: set KAFKA_CFG_SSL_CLIENT_AUTH to required, requested or none");
    }

    private String value(String name) {
        return environment.getOrDefault(name, "");
    }
}
