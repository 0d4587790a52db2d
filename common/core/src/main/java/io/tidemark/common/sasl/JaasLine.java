package io.tidemark.common.sasl;

import io.tidemark.common.config.ConfigException;
import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.config.key.Secret;
import io.tidemark.common.config.key.SecurityKeys;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.JaasUtils;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.apache.kafka.common.security.scram.ScramLoginModule;

/** Reads the {@code sasl.jaas.config} of a listener's mechanism: a log-in module with its options. */
final class JaasLine {
    private static final String GSSAPI_IS_DEFAULT = "GSSAPI (Kerberos) is the default: for another mechanism, set"
            + " sasl.enabled.mechanisms, sasl.mechanism.inter.broker.protocol and sasl.mechanism.controller.protocol.";

    private JaasLine() {}

    /** The setting's full name. */
    static String name(String listener, SaslMechanism mechanism) {
        return "listener.name." + listener.toLowerCase(Locale.ROOT) + "." + prefix(mechanism)
                + SaslConfigs.SASL_JAAS_CONFIG;
    }

    private static String prefix(SaslMechanism mechanism) {
        return mechanism.label().toLowerCase(Locale.ROOT) + ".";
    }

    /**
     * Reads the line. Without one, a file that the JVM's option {@code java.security.auth.login.config} names counts,
     * with its section {@code KafkaServer}.
     *
     * @throws ConfigException if there is no valid line. The message does not repeat the parser's, which can have a
     *     part of a password
     */
    static JaasContext read(DynamicBrokerConfig config, String listener, SaslMechanism mechanism)
            throws ConfigException {
        Map<String, Object> settings = new HashMap<>();
        Optional<Secret> line = find(config, listener, mechanism.label());
        line.ifPresent(text -> settings.put(prefix(mechanism) + SaslConfigs.SASL_JAAS_CONFIG,
                new Password(text.reveal())));
        try {
            return JaasContext.loadServerContext(new ListenerName(listener), mechanism.label(), settings);
        } catch (RuntimeException invalid) {
            throw new ConfigException(List.of("%s %s: write %s".formatted(name(listener, mechanism),
                    line.isPresent() ? "is not a valid JAAS line" : "is not set, but needed" + unusableFile(),
                    example(mechanism))));
        }
    }

    private static String unusableFile() {
        String file = System.getProperty("java.security.auth.login.config");
        return file == null ? ""
                : ", since the JAAS file " + file + " is missing, invalid, or has no section KafkaServer";
    }

    /** Reads the options of a mechanism that needs none: an empty module where neither line nor JAAS file has one. */
    static List<AppConfigurationEntry> optional(DynamicBrokerConfig config, String listener,
            SaslMechanism mechanism) throws ConfigException {
        if (find(config, listener, mechanism.label()).isPresent())
            return read(config, listener, mechanism).configurationEntries();
        String module = OAuthBearerLoginModule.class.getName();
        return List.of(inFile(listener, mechanism).stream()
                .filter(each -> each.getLoginModuleName().equals(module)).findFirst()
                .orElseGet(() -> new AppConfigurationEntry(module,
                        AppConfigurationEntry.LoginModuleControlFlag.REQUIRED, Map.of())));
    }

    /** Returns the modules of all mechanisms in the listener's section of the JAAS file, if there is one. */
    private static List<AppConfigurationEntry> inFile(String listener, SaslMechanism mechanism)
            throws ConfigException {
        String file = System.getProperty(JaasUtils.JAVA_LOGIN_CONFIG_PARAM);
        try {
            return file == null ? List.of()
                    : JaasContext.loadServerContext(new ListenerName(listener), mechanism.label(), Map.of())
                            .configurationEntries();
        } catch (IllegalArgumentException noSection) {
            return List.of();
        } catch (SecurityException invalid) {
            throw new ConfigException(List.of("The JAAS file %s is missing or invalid: correct it, or set %s."
                    .formatted(file, name(listener, mechanism))));
        }
    }

    /** Reads the options of a plug-in, from the line or a JAAS file; it may need none. */
    static List<AppConfigurationEntry> ofPlugin(DynamicBrokerConfig config, String listener,
            SaslMechanism mechanism) throws ConfigException {
        return System.getProperty(JaasUtils.JAVA_LOGIN_CONFIG_PARAM) == null
                ? optional(config, listener, mechanism)
                : read(config, listener, mechanism).configurationEntries();
    }

    /** The text of a mechanism's line, if it is set. */
    static Optional<Secret> find(DynamicBrokerConfig config, String listener, String mechanism) {
        return config.listenerOverride(listener, mechanism, SecurityKeys.SASL_JAAS_CONFIG)
                .flatMap(each -> each);
    }

    private static String example(SaslMechanism mechanism) {
        return switch (mechanism) {
            case PLAIN -> PlainLoginModule.class.getName()
                    + " required username=\"NAME\" password=\"PASSWORD\" user_NAME=\"PASSWORD\";"
                    + " with the node's own name and one user_NAME for each user";
            case SCRAM_SHA_256, SCRAM_SHA_512 -> ScramLoginModule.class.getName()
                    + " required username=\"NAME\" password=\"PASSWORD\"; with the node's own name";
            case OAUTHBEARER -> OAuthBearerLoginModule.class.getName() + " required;";
            case GSSAPI ->
                "com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true storeKey=true"
                        + " keyTab=\"FILE\" principal=\"kafka/HOST@REALM\"; there, or in the section KafkaServer of the file"
                        + " of -Djava.security.auth.login.config. " + GSSAPI_IS_DEFAULT;
        };
    }
}
