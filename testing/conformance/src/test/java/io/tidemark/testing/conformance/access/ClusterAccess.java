package io.tidemark.testing.conformance.access;

import static io.tidemark.testing.conformance.access.TestPrincipals.TOPIC;

import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.AddRaftVoterRequestData;
import org.apache.kafka.common.message.AddRaftVoterRequestData.Listener;
import org.apache.kafka.common.message.AddRaftVoterRequestData.ListenerCollection;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignablePartition;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignableTopic;
import org.apache.kafka.common.message.AlterReplicaLogDirsRequestData;
import org.apache.kafka.common.message.AlterReplicaLogDirsRequestData.AlterReplicaLogDir;
import org.apache.kafka.common.message.AlterReplicaLogDirsRequestData.AlterReplicaLogDirTopic;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialDeletion;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData.AclCreation;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DeleteAclsRequestData.DeleteAclsFilter;
import org.apache.kafka.common.message.DescribeAclsRequestData;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeQuorumRequestData;
import org.apache.kafka.common.message.DescribeQuorumRequestData.PartitionData;
import org.apache.kafka.common.message.DescribeQuorumRequestData.TopicData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData.UserName;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData.TopicPartitions;
import org.apache.kafka.common.message.ElectLeadersRequestData.TopicPartitionsCollection;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.RemoveRaftVoterRequestData;
import org.apache.kafka.common.message.UnregisterBrokerRequestData;
import org.apache.kafka.common.message.UnregisterControllerRequestData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData.FeatureUpdateKey;
import org.apache.kafka.common.message.UpdateFeaturesRequestData.FeatureUpdateKeyCollection;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;

/** The requests about the cluster as a whole. Those that are permitted fail for another reason, or change nothing. */
final class ClusterAccess {
    private static final int PATIENCE_MS = 10_000;
    private static final int STRANGER = 99;

    private ClusterAccess() {}

    static List<AccessRequest> all() {
        return List.of(
                AccessRequest.of(ApiKeys.DESCRIBE_CLUSTER, 2, "with operations",
                        new DescribeClusterRequestData().setIncludeClusterAuthorizedOperations(true)),
                AccessRequest.of(ApiKeys.DESCRIBE_ACLS, 3, "of a foreign topic", describeAcls()),
                AccessRequest.of(ApiKeys.CREATE_ACLS, 3, "one that there is", createAcls()),
                AccessRequest.of(ApiKeys.DELETE_ACLS, 3, "none", deleteAcls()),
                AccessRequest.of(ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS, 0, "of ann",
                        new DescribeUserScramCredentialsRequestData()
                                .setUsers(List.of(new UserName().setName("ann")))),
                AccessRequest.of(ApiKeys.ALTER_USER_SCRAM_CREDENTIALS, 0, "of nobody",
                        new AlterUserScramCredentialsRequestData().setDeletions(
                                List.of(new ScramCredentialDeletion().setName("ann")
                                        .setMechanism((byte) 1)))),
                AccessRequest.of(ApiKeys.DESCRIBE_LOG_DIRS, 4, "of all topics",
                        new DescribeLogDirsRequestData().setTopics(null)),
                AccessRequest.of(ApiKeys.ALTER_REPLICA_LOG_DIRS, 2, "to an unknown one", alterLogDirs()),
                AccessRequest.of(ApiKeys.ELECT_LEADERS, 2, "that lead", electLeaders()),
                AccessRequest.of(ApiKeys.ALTER_PARTITION_REASSIGNMENTS, 1, "cancel none", reassign()),
                AccessRequest.of(ApiKeys.LIST_PARTITION_REASSIGNMENTS, 0, "all",
                        new ListPartitionReassignmentsRequestData().setTimeoutMs(PATIENCE_MS)
                                .setTopics(null)),
                AccessRequest.of(ApiKeys.DESCRIBE_QUORUM, 2, "all",
                        new DescribeQuorumRequestData().setTopics(List.of(new TopicData()
                                .setTopicName("__cluster_metadata")
                                .setPartitions(List.of(new PartitionData()))))),
                AccessRequest.of(ApiKeys.UPDATE_FEATURES, 2, "to the unknown", updateFeatures()),
                AccessRequest.of(ApiKeys.UNREGISTER_BROKER, 0, "that is not there",
                        new UnregisterBrokerRequestData().setBrokerId(STRANGER)),
                AccessRequest.of(ApiKeys.UNREGISTER_CONTROLLER, 0, "that is active",
                        new UnregisterControllerRequestData().setControllerId(1)),
                AccessRequest.of(ApiKeys.ADD_RAFT_VOTER, 1, "of another cluster", addVoter()),
                AccessRequest.of(ApiKeys.REMOVE_RAFT_VOTER, 0, "of another cluster",
                        new RemoveRaftVoterRequestData().setClusterId("another").setVoterId(STRANGER)
                                .setVoterDirectoryId(new Uuid(1, 1))));
    }

    private static DescribeAclsRequestData describeAcls() {
        return new DescribeAclsRequestData().setResourceTypeFilter(ResourceType.TOPIC.code())
                .setResourceNameFilter(TestPrincipals.OTHER_TOPIC)
                .setPatternTypeFilter(PatternType.MATCH.code())
                .setPrincipalFilter(null).setHostFilter(null).setOperation(AclOperation.ANY.code())
                .setPermissionType(AclPermissionType.ANY.code());
    }

    private static CreateAclsRequestData createAcls() {
        List<AclCreation> existing = TestPrincipals.ALL.get("everything");
        return new CreateAclsRequestData().setCreations(existing == null ? List.of() : existing);
    }

    private static DeleteAclsRequestData deleteAcls() {
        return new DeleteAclsRequestData().setFilters(List.of(new DeleteAclsFilter()
                .setResourceTypeFilter(ResourceType.TOPIC.code()).setResourceNameFilter("nothing")
                .setPatternTypeFilter(PatternType.LITERAL.code()).setPrincipalFilter(null).setHostFilter(null)
                .setOperation(AclOperation.ANY.code()).setPermissionType(AclPermissionType.ANY.code())));
    }

    private static AlterReplicaLogDirsRequestData alterLogDirs() {
        AlterReplicaLogDirsRequestData request = new AlterReplicaLogDirsRequestData();
        AlterReplicaLogDir directory = new AlterReplicaLogDir().setPath("/nowhere");
        directory.topics().add(new AlterReplicaLogDirTopic().setName(TOPIC).setPartitions(List.of(0)));
        request.dirs().add(directory);
        return request;
    }

    private static ElectLeadersRequestData electLeaders() {
        TopicPartitionsCollection topics = new TopicPartitionsCollection();
        topics.add(new TopicPartitions().setTopic(TOPIC).setPartitions(List.of(0)));
        return new ElectLeadersRequestData().setTimeoutMs(PATIENCE_MS).setTopicPartitions(topics);
    }

    private static AlterPartitionReassignmentsRequestData reassign() {
        return new AlterPartitionReassignmentsRequestData().setTimeoutMs(PATIENCE_MS).setTopics(List.of(
                new ReassignableTopic().setName(TOPIC)
                        .setPartitions(List.of(new ReassignablePartition().setReplicas(null)))));
    }

    private static UpdateFeaturesRequestData updateFeatures() {
        FeatureUpdateKeyCollection updates = new FeatureUpdateKeyCollection();
        updates.add(new FeatureUpdateKey().setFeature("unheard.of").setMaxVersionLevel((short) 1));
        return new UpdateFeaturesRequestData().setTimeoutMs(PATIENCE_MS).setValidateOnly(true)
                .setFeatureUpdates(updates);
    }

    private static AddRaftVoterRequestData addVoter() {
        ListenerCollection listeners = new ListenerCollection();
        listeners.add(new Listener().setName("CONTROLLER").setHost("127.0.0.1").setPort(1));
        return new AddRaftVoterRequestData().setClusterId("another").setTimeoutMs(PATIENCE_MS)
                .setVoterId(STRANGER).setVoterDirectoryId(new Uuid(1, 1)).setListeners(listeners);
    }
}
