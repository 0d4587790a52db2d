package io.tidemark.broker.registry.api;

import io.tidemark.broker.registry.state.SubjectName;
import io.tidemark.common.access.AccessRight;
import java.util.List;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;

/** Maps subjects to Kafka's resources. */
final class SubjectRights {

    private static final List<String> SUFFIXES = List.of("-key", "-value");

    private SubjectRights() {}

    /**
     * Returns the right that an operation needs. A subject counts as the topic of its name, without its context and
     * without {@code -key} or {@code -value}. A whole context counts as the cluster.
     */
    static AccessRight of(AclOperation operation, SubjectName scope) {
        if (scope.isContext())
            return AccessRight.onCluster(operation);
        String name = scope.name();
        String topic = SUFFIXES.stream().filter(each -> name.endsWith(each) && !name.equals(each)).findFirst()
                .map(suffix -> name.substring(0, name.length() - suffix.length())).orElse(name);
        return new AccessRight(operation, ResourceType.TOPIC, topic);
    }
}
