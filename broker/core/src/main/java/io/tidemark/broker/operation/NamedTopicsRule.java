package io.tidemark.broker.operation;

import io.tidemark.broker.api.ClientAccess;
import io.tidemark.common.access.AccessRight;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;

/**
 * The rule of an operation whose arguments are names of topics. The handler does not get those that the client may not
 * describe, since the counts in its result would show that they exist.
 */
public class NamedTopicsRule implements OperationRule<List<String>> {
    /** Replaces a hidden topic, since an empty list stands for all topics. */
    private static final String NO_TOPIC = "";

    private final List<AccessRight> rights;

    /** @param onCluster the rights that the client needs on the cluster */
    public NamedTopicsRule(AclOperation... onCluster) {
        rights = Stream.of(onCluster).map(AccessRight::onCluster).toList();
    }

    @Override
    public List<AccessRight> requiredRights(List<String> topics, ClientAccess client) {
        return rights;
    }

    @Override
    public List<String> permitted(List<String> topics, ClientAccess client) {
        return topics.stream()
                .map(each -> client.may(AclOperation.DESCRIBE, ResourceType.TOPIC, each) ? each : NO_TOPIC)
                .toList();
    }
}
