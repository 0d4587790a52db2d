package io.tidemark.common.audit;

import java.util.Locale;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.ResourceType;

/**
 * What an event is about. The type is text, so that a reader passes on the types of later releases.
 *
 * @param type such as {@code topic}
 * @param name chosen by a user, so it may be any text; empty for the cluster and for defaults
 */
public record AuditResource(String type, String name) {
    public static final AuditResource CLUSTER = new AuditResource("cluster", "");

    public static AuditResource topic(String name) {
        return new AuditResource("topic", name);
    }

    public static AuditResource group(String id) {
        return new AuditResource("group", id);
    }

    public static AuditResource user(String name) {
        return new AuditResource("user", name);
    }

    public static AuditResource broker(int id) {
        return new AuditResource("broker", Integer.toString(id));
    }

    public static AuditResource controller(int id) {
        return new AuditResource("controller", Integer.toString(id));
    }

    public static AuditResource feature(String name) {
        return new AuditResource("feature", name);
    }

    public static AuditResource clientMetrics(String subscription) {
        return new AuditResource("client-metrics", subscription);
    }

    public static AuditResource mirror(String name) {
        return new AuditResource("mirror", name);
    }

    /** Returns the quotas of an entity, such as {@code client-id loader, user ann}. */
    public static AuditResource quota(String entity) {
        return new AuditResource("quota", entity);
    }

    /** Returns the resource that has configs. The defaults of all brokers belong to the cluster. */
    public static AuditResource of(ConfigResource.Type type, String name) {
        return switch (type) {
            case TOPIC -> topic(name);
            case GROUP -> group(name);
            case BROKER, BROKER_LOGGER -> name.isEmpty() ? CLUSTER : new AuditResource("broker", name);
            case CLIENT_METRICS -> clientMetrics(name);
            case UNKNOWN -> CLUSTER;
        };
    }

    /** Returns the resource of an ACL or of a right. */
    public static AuditResource of(ResourceType type, String name) {
        return type == ResourceType.CLUSTER ? CLUSTER
                : new AuditResource(type.name().toLowerCase(Locale.ROOT).replace('_', '-'), name);
    }

    /** Returns the subject of a CloudEvent, such as {@code topic/orders}. */
    @Override
    public String toString() {
        return name.isEmpty() ? type : type + "/" + name;
    }
}
