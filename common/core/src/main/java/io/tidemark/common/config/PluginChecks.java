package io.tidemark.common.config;

import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.ConfigValues;
import io.tidemark.common.config.key.ListenerKeys;
import io.tidemark.common.config.key.MetricKeys;
import io.tidemark.common.config.key.ReplicationKeys;
import io.tidemark.common.config.key.SecurityKeys;
import io.tidemark.common.plugin.PluginException;
import io.tidemark.common.plugin.Plugins;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.server.authorizer.Authorizer;
import org.apache.kafka.server.policy.AlterConfigPolicy;
import org.apache.kafka.server.policy.CreateTopicPolicy;
import org.apache.kafka.server.quota.ClientQuotaCallback;

/** Checks the authorizer, the policies and the quota callback of a node's file, without running them. */
record PluginChecks(ConfigValues values, List<String> problems, List<String> warnings) {
    /** Kafka's controller passes the ACLs of its metadata log to an authorizer of this type. */
    private static final String METADATA_AUTHORIZER = "org.apache.kafka.metadata.authorizer.ClusterMetadataAuthorizer";

    /** Returns whether the file names any of these plug-ins. */
    boolean run() {
        String authorizer = values.get(SecurityKeys.AUTHORIZER_CLASS_NAME);
        Optional<String> quotas = values.get(MetricKeys.CLIENT_QUOTA_CALLBACK_CLASS);
        if (authorizer.startsWith("kafka.security."))
            problems.add("authorizer.class.name is " + ConfigKey.quote(authorizer)
                    + ", which keeps its ACLs in ZooKeeper: use "
                    + SecurityKeys.STANDARD_AUTHORIZER + ".");
        else if (SecurityKeys.isAuthorizerPlugin(authorizer))
            find(SecurityKeys.AUTHORIZER_CLASS_NAME, authorizer, Authorizer.class)
                    .ifPresent(this::checkAuthorizer);
        quotas.ifPresent(
                name -> find(MetricKeys.CLIENT_QUOTA_CALLBACK_CLASS, name, ClientQuotaCallback.class));
        boolean ofTopics = checkPolicy(ReplicationKeys.CREATE_TOPIC_POLICY_CLASS_NAME,
                CreateTopicPolicy.class);
        boolean ofConfigs = checkPolicy(ReplicationKeys.ALTER_CONFIG_POLICY_CLASS_NAME,
                AlterConfigPolicy.class);
        return SecurityKeys.isAuthorizerPlugin(authorizer) || quotas.isPresent() || ofTopics || ofConfigs;
    }

    /** Whether a line of the file names a class for logins that is not Kafka's own. */
    static boolean namesLoginPlugin(Map.Entry<String, String> line) {
        String name = line.getKey();
        String className = line.getValue().strip();
        return name.endsWith(".class") && (name.contains("sasl.") || name.contains("principal.builder."))
                && !className.isEmpty() && !className.startsWith("org.apache.kafka.");
    }

    private void checkAuthorizer(Class<?> authorizer) {
        if (needsMetadata(authorizer))
            problems.add("authorizer.class.name is " + authorizer.getName()
                    + ", which gets its ACLs from Kafka's"
                    + " metadata log, and would have none here: use " + SecurityKeys.STANDARD_AUTHORIZER
                    + ", or an authorizer that has its own rules.");
        List<String> ofControllers = values.get(ListenerKeys.CONTROLLER_LISTENER_NAMES);
        for (String early : values.get(ListenerKeys.EARLY_START_LISTENERS)) {
            if (ofControllers.stream().noneMatch(early::equalsIgnoreCase))
                problems.add("early.start.listeners has " + ConfigKey.quote(early)
                        + ", but a broker serves no listener"
                        + " before its authorizer is ready: remove the key, unless the authorizer reads its rules from"
                        + " this cluster, which is not supported.");
        }
    }

    private static boolean needsMetadata(Class<?> authorizer) {
        try {
            return Class.forName(METADATA_AUTHORIZER, false, authorizer.getClassLoader())
                    .isAssignableFrom(authorizer);
        } catch (ClassNotFoundException withoutKafkasServer) {
            return false;
        }
    }

    private boolean checkPolicy(ConfigKey<Optional<String>> key, Class<?> type) {
        Optional<String> className = values.get(key);
        className.ifPresent(name -> find(key, name, type));
        if (className.isPresent() && !ListenerKeys.hasRole(values, "controller"))
            warnings.add(key + " has no effect on a node that is only a broker: set it on all controllers.");
        return className.isPresent();
    }

    private Optional<Class<?>> find(ConfigKey<?> key, String className, Class<?> type) {
        try {
            return Optional.of(Plugins.find(key.name(), className, type));
        } catch (PluginException e) {
            problems.add(String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }
}
