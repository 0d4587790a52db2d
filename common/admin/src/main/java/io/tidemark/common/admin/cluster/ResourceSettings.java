package io.tidemark.common.admin.cluster;

import io.tidemark.common.admin.CommandException;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/** The settings of one resource, such as a group, that the cluster reports; older clusters lack some. */
public record ResourceSettings(Map<String, String> values) {
    /** Reads them; those without a value are missing. */
    public static ResourceSettings read(ClusterClient clusterClient, ConfigResource.Type type, String name)
            throws CommandException {
        return of(clusterClient.config(type, name));
    }

    public static ResourceSettings of(Config config) {
        Map<String, String> values = new HashMap<>();
        for (ConfigEntry each : config.entries()) {
            if (each.value() != null)
                values.put(each.name(), each.value());
        }
        return new ResourceSettings(values);
    }

    /** Reads those of a topic; none if that fails, since a user who may write to it may lack the right to describe them. */
    public static ResourceSettings ofTopicIfPermitted(ClusterClient clusterClient, String topic) {
        try {
            return read(clusterClient, ConfigResource.Type.TOPIC, topic);
        } catch (CommandException notPermitted) {
            return new ResourceSettings(Map.of());
        }
    }

    public @Nullable String get(String key) {
        return values.get(key);
    }

    /** Returns a text, which is empty if it is not set. */
    public String text(String key) {
        return values.getOrDefault(key, "");
    }

    public boolean isTrue(String key) {
        return Boolean.parseBoolean(values.get(key));
    }
}
