package io.tidemark.common.access;

import java.util.EnumSet;
import java.util.Set;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.resource.ResourceType;

/** The operations that requests need and that resources have. Brokers enforce them, and commands name them. */
public final class ApiOperations {
    private ApiOperations() {}

    /**
     * Returns what an administrative request needs on its groups, or else on its topics or configs, or else on the cluster.
     *
     * @throws IllegalArgumentException for other requests
     */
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

    /** Returns the operations that exist for a type of resource, beside all of them. */
    public static Set<AclOperation> supportedBy(ResourceType type) {
        return switch (type) {
            case TOPIC -> EnumSet.of(AclOperation.READ, AclOperation.WRITE, AclOperation.CREATE,
                    AclOperation.DELETE, AclOperation.ALTER, AclOperation.DESCRIBE,
                    AclOperation.DESCRIBE_CONFIGS, AclOperation.ALTER_CONFIGS);
            case GROUP -> EnumSet.of(AclOperation.READ, AclOperation.DELETE, AclOperation.DESCRIBE,
                    AclOperation.DESCRIBE_CONFIGS, AclOperation.ALTER_CONFIGS);
            case CLUSTER -> EnumSet.of(AclOperation.CREATE, AclOperation.ALTER, AclOperation.DESCRIBE,
                    AclOperation.CLUSTER_ACTION, AclOperation.DESCRIBE_CONFIGS, AclOperation.ALTER_CONFIGS,
                    AclOperation.IDEMPOTENT_WRITE);
            case TRANSACTIONAL_ID -> EnumSet.of(AclOperation.WRITE, AclOperation.DESCRIBE,
                    AclOperation.TWO_PHASE_COMMIT);
            case DELEGATION_TOKEN -> EnumSet.of(AclOperation.DESCRIBE);
            case USER -> EnumSet.of(AclOperation.CREATE_TOKENS, AclOperation.DESCRIBE_TOKENS);
            case ANY, UNKNOWN -> EnumSet.noneOf(AclOperation.class);
        };
    }
}
