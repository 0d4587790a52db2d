package io.tidemark.controller.node;

import io.tidemark.common.metadata.image.KnownFeatures;
import io.tidemark.controller.decision.AllocateProducerIds;
import io.tidemark.controller.decision.ControllerResult;
import io.tidemark.controller.decision.access.AlterUserScramCredentials;
import io.tidemark.controller.decision.access.CreateAcls;
import io.tidemark.controller.decision.access.DeleteAcls;
import io.tidemark.controller.decision.config.AlterConfigs;
import io.tidemark.controller.decision.config.IncrementalAlterConfigs;
import io.tidemark.controller.decision.feature.UpdateFeatures;
import io.tidemark.controller.decision.partition.AlterPartition;
import io.tidemark.controller.decision.partition.AlterPartitionReassignments;
import io.tidemark.controller.decision.partition.AssignReplicasToDirs;
import io.tidemark.controller.decision.partition.ElectLeaders;
import io.tidemark.controller.decision.partition.ListPartitionReassignments;
import io.tidemark.controller.decision.quota.AlterClientQuotas;
import io.tidemark.controller.decision.token.CreateDelegationToken;
import io.tidemark.controller.decision.token.ExpireDelegationToken;
import io.tidemark.controller.decision.token.RenewDelegationToken;
import io.tidemark.controller.decision.topic.CreatePartitions;
import io.tidemark.controller.decision.topic.CreateTopics;
import io.tidemark.controller.decision.topic.DeleteTopics;
import io.tidemark.controller.lifecycle.BrokerLifecycle;
import io.tidemark.controller.service.CommandRegistry;
import org.apache.kafka.common.message.AllocateProducerIdsRequestData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.AssignReplicasToDirsRequestData;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.apache.kafka.common.message.BrokerRegistrationRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateDelegationTokenRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ExpireDelegationTokenRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.RenewDelegationTokenRequestData;
import org.apache.kafka.common.message.UnregisterBrokerRequestData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.protocol.ApiKeys;

/** Registers all requests that a controller handles: decisions, which are queued, and requests about brokers. */
public final class ServedCommands {
    private ServedCommands() {}

    /** Returns the commands of one controller. */
    public static CommandRegistry of(BrokerLifecycle lifecycle) {
        return new CommandRegistry()
                // topics
                .decide(ApiKeys.CREATE_TOPICS, CreateTopicsRequestData.class, new CreateTopics())
                .decide(ApiKeys.DELETE_TOPICS, DeleteTopicsRequestData.class, new DeleteTopics())
                .decide(ApiKeys.CREATE_PARTITIONS, CreatePartitionsRequestData.class, new CreatePartitions())
                // partitions
                .decide(ApiKeys.ALTER_PARTITION, AlterPartitionRequestData.class, new AlterPartition())
                .decide(ApiKeys.ASSIGN_REPLICAS_TO_DIRS, AssignReplicasToDirsRequestData.class,
                        new AssignReplicasToDirs())
                .decide(ApiKeys.ELECT_LEADERS, ElectLeadersRequestData.class, new ElectLeaders())
                .decide(ApiKeys.ALTER_PARTITION_REASSIGNMENTS, AlterPartitionReassignmentsRequestData.class,
                        new AlterPartitionReassignments())
                .decide(ApiKeys.LIST_PARTITION_REASSIGNMENTS, ListPartitionReassignmentsRequestData.class,
                        (image, request, _) -> ControllerResult
                                .withoutRecords(ListPartitionReassignments.answer(image, request)))
                // clients
                .decide(ApiKeys.ALTER_CLIENT_QUOTAS, AlterClientQuotasRequestData.class,
                        new AlterClientQuotas())
                .decide(ApiKeys.ALTER_USER_SCRAM_CREDENTIALS, AlterUserScramCredentialsRequestData.class,
                        new AlterUserScramCredentials())
                .decide(ApiKeys.CREATE_ACLS, CreateAclsRequestData.class, new CreateAcls())
                .decide(ApiKeys.DELETE_ACLS, DeleteAclsRequestData.class, new DeleteAcls())
                // delegation tokens
                .decide(ApiKeys.CREATE_DELEGATION_TOKEN, CreateDelegationTokenRequestData.class,
                        new CreateDelegationToken())
                .decide(ApiKeys.RENEW_DELEGATION_TOKEN, RenewDelegationTokenRequestData.class,
                        new RenewDelegationToken())
                .decide(ApiKeys.EXPIRE_DELEGATION_TOKEN, ExpireDelegationTokenRequestData.class,
                        new ExpireDelegationToken())
                // the cluster and its brokers
                .decide(ApiKeys.INCREMENTAL_ALTER_CONFIGS, IncrementalAlterConfigsRequestData.class,
                        new IncrementalAlterConfigs())
                .decide(ApiKeys.ALTER_CONFIGS, AlterConfigsRequestData.class, new AlterConfigs())
                .decide(ApiKeys.ALLOCATE_PRODUCER_IDS, AllocateProducerIdsRequestData.class,
                        new AllocateProducerIds())
                .decide(ApiKeys.UPDATE_FEATURES, UpdateFeaturesRequestData.class,
                        new UpdateFeatures(KnownFeatures.ALL))
                .serve(ApiKeys.BROKER_REGISTRATION, BrokerRegistrationRequestData.class, lifecycle::register)
                .serve(ApiKeys.BROKER_HEARTBEAT, BrokerHeartbeatRequestData.class, lifecycle::heartbeat)
                .serve(ApiKeys.UNREGISTER_BROKER, UnregisterBrokerRequestData.class,
                        lifecycle::unregister);
    }
}
