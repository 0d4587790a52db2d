package io.tidemark.common.metadata.image;

import io.tidemark.common.audit.AuditTopic;
import io.tidemark.common.id.RegistryTopic;
import io.tidemark.common.metadata.record.ConfigChanged;
import org.apache.kafka.common.internals.Topic;
import org.pcollections.TreePMap;

/**
 * The configs that were set at run time.
 *
 * @param byResource the configs of each resource; none is empty
 */
public record ConfigsImage(TreePMap<ConfigResource, ConfigImage> byResource) {
    static final ConfigsImage EMPTY = new ConfigsImage(TreePMap.empty());

    /** The configs of a resource; empty where none is set. */
    public ConfigImage of(ConfigResource resource) {
        ConfigImage config = byResource.get(resource);
        return config == null ? ConfigImage.EMPTY : config;
    }

    /**
     * Whether a topic has {@code deletion.protection.enable}. The brokers have no default for it: where it is not set,
     * only the cluster's own topics are protected.
     */
    public boolean isProtected(String topic) {
        String text = of(ConfigResource.topic(topic)).value("deletion.protection.enable");
        return text == null
                ? Topic.isInternal(topic) || topic.equals(RegistryTopic.NAME) || AuditTopic.is(topic)
                : Boolean.parseBoolean(text.strip());
    }

    ConfigsImage changed(ConfigResource resource, ConfigChanged event) {
        ConfigImage now = of(resource).changed(event);
        return now.isEmpty() ? without(resource) : new ConfigsImage(byResource.plus(resource, now));
    }

    ConfigsImage without(ConfigResource resource) {
        return byResource.containsKey(resource) ? new ConfigsImage(byResource.minus(resource)) : this;
    }
}
