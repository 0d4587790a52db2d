package io.tidemark.common.access;

import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * The operation that each administrative request needs on its resources: the groups or else the topics or configs that
 * it names, or else the cluster. Brokers enforce it, and commands name it when a response has only an error code.
 */
public final class ApiOperations {
    private ApiOperations() {}

    /** @throws IllegalArgumentException if the request is not an administrative one */
    public static AclOperation of(ApiKeys key) {
        return switch (key) {
            case CREATE_TOPICS -> AclOperation.CREATE;
            case OFFSET_COMMIT, LEAVE_GROUP, ALTER_SHARE_GROUP_OFFSETS -> AclOperation.READ;
            case DELETE_TOPICS, DELETE_RECORDS, DELETE_GROUPS, OFFSET_DELETE, DELETE_SHARE_GROUP_OFFSETS ->
                AclOperation.DELETE;
            case DESCRIBE_TOPIC_PARTITIONS, LIST_OFFSETS, OFFSET_FETCH, DESCRIBE_GROUPS,
                    CONSUMER_GROUP_DESCRIBE,
                    SHARE_GROUP_DESCRIBE, STREAMS_GROUP_DESCRIBE, DESCRIBE_SHARE_GROUP_OFFSETS,
                    DESCRIBE_QUORUM,
                    LIST_PARTITION_REASSIGNMENTS ->
                AclOperation.DESCRIBE;
            case CREATE_PARTITIONS, ELECT_LEADERS, ALTER_PARTITION_REASSIGNMENTS, UPDATE_FEATURES,
                    ADD_RAFT_VOTER,
                    REMOVE_RAFT_VOTER, UNREGISTER_BROKER, UNREGISTER_CONTROLLER, ALTER_USER_SCRAM_CREDENTIALS,
                    CREATE_ACLS, DELETE_ACLS ->
                AclOperation.ALTER;
            case DESCRIBE_CONFIGS, LIST_CONFIG_RESOURCES, DESCRIBE_CLIENT_QUOTAS ->
                AclOperation.DESCRIBE_CONFIGS;
            case ALTER_CONFIGS, INCREMENTAL_ALTER_CONFIGS, ALTER_CLIENT_QUOTAS -> AclOperation.ALTER_CONFIGS;
            default -> throw new IllegalArgumentException(key + " is not an administrative request");
        };
    }
}
