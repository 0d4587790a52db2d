package io.tidemark.deploy.container;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Translates the variables {@code KAFKA_...} into the keys of a node, by the rule of Kafka's images. */
record KafkaVariables(Map<String, String> environment) {
    private static final String PREFIX = "KAFKA_";
    /** Flags of the JVM and its logger, and what Kubernetes sets beside a service with the name "kafka". */
    private static final Pattern NOT_A_KEY = Pattern
            .compile("KAFKA_((HEAP_|JMX_|GC_LOG_|JVM_PERFORMANCE_)?OPTS"
                    + "|JMX_(PORT|HOSTNAME)|(TOOLS_)?LOG4J_.*|VERSION|(PORT|SERVICE)(_.*)?)");
    private static final Pattern OF_LISTENER = Pattern
            .compile("listener\\.name\\.([^.]+)\\.(scram-sha-(256|512)\\.)?[^_-]+");
    private static final Logger LOG = LoggerFactory.getLogger(KafkaVariables.class);

    /** The variables that set keys. */
    List<String> names() {
        return environment.keySet().stream()
                .filter(name -> name.startsWith(PREFIX) && !NOT_A_KEY.matcher(name).matches()).sorted()
                .toList();
    }

    Map<String, String> settings() {
        Map<String, String> settings = new TreeMap<>();
        names().forEach(name -> settings.put(key(name), environment.getOrDefault(name, "")));
        return settings;
    }

    /**
     * Earlier images read "__" and "___" the other way round; that reading counts where it alone names a key. Only the
     * names of listeners and mechanisms have these characters.
     */
    private String key(String variable) {
        String current = translate(variable, "_", "-");
        String former = translate(variable, "-", "_");
        if (isOfKnownListener(current) || !isOfKnownListener(former))
            return current;
        LOG.warn("{} is read as {}. Rename it: __ stands for an underscore, and ___ for a dash.", variable,
                former);
        return former;
    }

    private static String translate(String variable, String forTwo, String forThree) {
        return variable.substring(PREFIX.length()).toLowerCase(Locale.ROOT).replace('_', '.')
                .replace("...", forThree).replace("..", forTwo);
    }

    private boolean isOfKnownListener(String key) {
        Matcher parts = OF_LISTENER.matcher(key);
        String protocols = environment.getOrDefault("KAFKA_LISTENER_SECURITY_PROTOCOL_MAP",
                "CONTROLLER:,PLAINTEXT:,SSL:,SASL_PLAINTEXT:,SASL_SSL:");
        return parts.matches()
                && Stream.of(protocols.toLowerCase(Locale.ROOT).replaceAll("\\s", "").split(","))
                        .anyMatch(each -> each.startsWith(parts.group(1) + ":"));
    }
}
