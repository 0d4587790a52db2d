package io.tidemark.common.audit;

import java.util.Locale;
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
