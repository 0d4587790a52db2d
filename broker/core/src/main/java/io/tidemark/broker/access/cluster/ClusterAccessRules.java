package io.tidemark.broker.access.cluster;

import io.tidemark.broker.access.AccessRule;
import io.tidemark.broker.access.NamedResourcesRule.Answered;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.metadata.image.ClusterImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreatePartitionsResponseData.CreatePartitionsTopicResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.resource.ResourceType;

/** Lists the access rules of all keys about the cluster. */
public final class ClusterAccessRules {
    /** The right to the whole cluster that a key needs, where that is all. */
    private static final Map<ApiKeys, AclOperation> CLUSTER_OPERATIONS = Map.ofEntries(
            Map.entry(ApiKeys.CREATE_ACLS, AclOperation.ALTER),
            Map.entry(ApiKeys.DELETE_ACLS, AclOperation.ALTER),
            Map.entry(ApiKeys.DESCRIBE_ACLS, AclOperation.DESCRIBE),
            Map.entry(ApiKeys.ALTER_USER_SCRAM_CREDENTIALS, AclOperation.ALTER),
            Map.entry(ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS, AclOperation.DESCRIBE),
            Map.entry(ApiKeys.ALTER_CLIENT_QUOTAS, AclOperation.ALTER_CONFIGS),
            Map.entry(ApiKeys.DESCRIBE_CLIENT_QUOTAS, AclOperation.DESCRIBE_CONFIGS),
            Map.entry(ApiKeys.LIST_CONFIG_RESOURCES, AclOperation.DESCRIBE_CONFIGS),
            Map.entry(ApiKeys.ALTER_REPLICA_LOG_DIRS, AclOperation.ALTER),
            Map.entry(ApiKeys.DESCRIBE_LOG_DIRS, AclOperation.DESCRIBE),
            Map.entry(ApiKeys.ELECT_LEADERS, AclOperation.ALTER),
            Map.entry(ApiKeys.ALTER_PARTITION_REASSIGNMENTS, AclOperation.ALTER),
            Map.entry(ApiKeys.LIST_PARTITION_REASSIGNMENTS, AclOperation.DESCRIBE),
            Map.entry(ApiKeys.DESCRIBE_QUORUM, AclOperation.DESCRIBE),
            Map.entry(ApiKeys.ADD_RAFT_VOTER, AclOperation.ALTER),
            Map.entry(ApiKeys.REMOVE_RAFT_VOTER, AclOperation.ALTER),
            Map.entry(ApiKeys.UPDATE_FEATURES, AclOperation.ALTER),
            Map.entry(ApiKeys.UNREGISTER_BROKER, AclOperation.ALTER),
            Map.entry(ApiKeys.INITIALIZE_SHARE_GROUP_STATE, AclOperation.CLUSTER_ACTION),
            Map.entry(ApiKeys.READ_SHARE_GROUP_STATE, AclOperation.CLUSTER_ACTION),
            Map.entry(ApiKeys.WRITE_SHARE_GROUP_STATE, AclOperation.CLUSTER_ACTION),
            Map.entry(ApiKeys.DELETE_SHARE_GROUP_STATE, AclOperation.CLUSTER_ACTION),
            Map.entry(ApiKeys.READ_SHARE_GROUP_STATE_SUMMARY, AclOperation.CLUSTER_ACTION));

    private ClusterAccessRules() {}

    /**
     * Returns one rule for each key.
     *
     * @param images the newest metadata, by which topics are found that a request names by their ids
     */
    public static List<AccessRule<?, ?>> all(Supplier<ClusterImage> images) {
        List<AccessRule<?, ?>> rules = new ArrayList<>();
        CLUSTER_OPERATIONS.forEach((key, operation) -> rules.add(new ClusterOperationRule(key, operation)));
        rules.add(new CreateTopicsRule());
        rules.add(new DeleteTopicsRule(images));
        rules.add(createPartitions());
        rules.add(ConfigRules.describe());
        rules.add(ConfigRules.alter());
        rules.add(ConfigRules.alterIncrementally());
        rules.add(new DescribeTopicPartitionsRule(images));
        rules.add(new DescribeClusterRule());
        rules.add(new FindCoordinatorRule());
        rules.addAll(DelegationTokenRules.all());
        rules.add(new UnrestrictedRule(ApiKeys.SASL_HANDSHAKE));
        rules.add(new UnrestrictedRule(ApiKeys.SASL_AUTHENTICATE));
        rules.add(new UnrestrictedRule(ApiKeys.GET_TELEMETRY_SUBSCRIPTIONS));
        rules.add(new UnrestrictedRule(ApiKeys.PUSH_TELEMETRY));
        return rules;
    }

    private static AccessRule<?, ?> createPartitions() {
        return new ResourceListRule<>(ApiKeys.CREATE_PARTITIONS,
                new ResourceListRule.RequestList<CreatePartitionsRequestData, CreatePartitionsTopic>(
                        CreatePartitionsRequestData::topics,
                        each -> new AccessRight(AclOperation.ALTER, ResourceType.TOPIC, each.name())),
                Answered.list(CreatePartitionsResponseData::new,
                        CreatePartitionsResponseData::results, CreatePartitionsResponseData::setResults),
                (each, error, message) -> new CreatePartitionsTopicResult().setName(each.name())
                        .setErrorCode(error).setErrorMessage(message));
    }
}
