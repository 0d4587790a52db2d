package io.tidemark.broker.console.web;

import io.tidemark.broker.http.HttpCall;
import io.tidemark.broker.http.HttpCaller;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.access.Authorizer;
import io.tidemark.common.audit.AuditTopic;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourceType;

/**
 * A right that a link or a button needs. {@code console.css} hides an element of the class {@code needs-topic-read}
 * within one of {@code lacks-topic-read}. That is only a convenience: the brokers decide on each request.
 */
public enum PageRight {
    CLUSTER_DESCRIBE(ResourceType.CLUSTER, AclOperation.DESCRIBE), //
    CLUSTER_ALTER(ResourceType.CLUSTER, AclOperation.ALTER), //
    CLUSTER_DESCRIBE_CONFIGS(ResourceType.CLUSTER, AclOperation.DESCRIBE_CONFIGS), //
    CLUSTER_ALTER_CONFIGS(ResourceType.CLUSTER, AclOperation.ALTER_CONFIGS), //
    TOPIC_CREATE(ResourceType.TOPIC, AclOperation.CREATE), //
    TOPIC_READ(ResourceType.TOPIC, AclOperation.READ), //
    TOPIC_WRITE(ResourceType.TOPIC, AclOperation.WRITE), //
    TOPIC_ALTER(ResourceType.TOPIC, AclOperation.ALTER), //
    TOPIC_DELETE(ResourceType.TOPIC, AclOperation.DELETE), //
    TOPIC_DESCRIBE_CONFIGS(ResourceType.TOPIC, AclOperation.DESCRIBE_CONFIGS), //
    AUDIT_READ(ResourceType.TOPIC, AclOperation.READ), //
    GROUP_READ(ResourceType.GROUP, AclOperation.READ), //
    GROUP_DELETE(ResourceType.GROUP, AclOperation.DELETE), //
    GROUP_DESCRIBE_CONFIGS(ResourceType.GROUP, AclOperation.DESCRIBE_CONFIGS);

    private final ResourceType type;
    private final AclOperation operation;

    PageRight(ResourceType type, AclOperation operation) {
        this.type = type;
        this.operation = operation;
    }

    /** Returns the classes for the rights that the ACLs deny on the page of a call. */
    static String missingClasses(HttpCall call) {
        return Stream.of(values()).filter(each -> each.isMissing(call))
                .map(each -> "lacks-" + each.name().toLowerCase(Locale.ROOT).replace('_', '-'))
                .collect(Collectors.joining(" "));
    }

    boolean isMissing(HttpCall call) {
        HttpCaller user = call.caller();
        Authorizer acls = user.acls().orElse(null);
        if (acls == null)
            return false;
        if (this == TOPIC_CREATE)
            return !user.has(AccessRight.onCluster(operation))
                    && !acls.isAllowedOnAny(user.principal(), user.host(), operation, type);
        if (this == AUDIT_READ)
            return !user.has(new AccessRight(operation, type, AuditTopic.NAME));
        List<String> names = type == ResourceType.CLUSTER ? List.of(Resource.CLUSTER_NAME)
                : call.query().getOrDefault("name", call.query().getOrDefault("topic", List.of()));
        return !names.isEmpty() && !user.has(new AccessRight(operation, type, names.getFirst()));
    }
}
