package io.tidemark.broker.api.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.access.GrantedRights;
import io.tidemark.broker.access.TestAccess;
import io.tidemark.broker.api.AccessDecision;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.Forwarding;
import io.tidemark.broker.api.TopicCreator;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.NodeConfigs;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.ListPartitionReassignmentsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Tests the rules that are the same for many keys. */
class ClusterAccessRulesTest {
    private static final NodeConfig CONFIG = NodeConfigs.of();
    private static final Forwarding UNUSED = (key, _, _, _, _, _) -> {
        throw new AssertionError(key + " was forwarded");
    };
    private static final List<ApiHandler<?, ?>> HANDLERS = new ClusterService(CONFIG,
            new MetadataCache(CONFIG, null), UNUSED,
            new TopicCreator(UNUSED), LogLevels.NONE).handlers();

    @SuppressWarnings("unchecked")
    private static <Q extends ApiMessage, R extends ApiMessage> AccessRule<Q, R> rule(ApiKeys key) {
        return (AccessRule<Q, R>) HANDLERS.stream().filter(each -> each.key() == key).findFirst()
                .orElseThrow().accessRule();
    }

    /** The keys whose responses are filtered, or get the authorized operations, for every client. */
    private static final Set<ApiKeys> COMPLETES_EACH_RESPONSE = Set.of(ApiKeys.DESCRIBE_TOPIC_PARTITIONS,
            ApiKeys.DESCRIBE_DELEGATION_TOKEN);

    @Test
    void theRefusalNamesTheMissingRight() {
        AccessRule<ListPartitionReassignmentsRequestData, ListPartitionReassignmentsResponseData> rule = rule(
                ApiKeys.LIST_PARTITION_REASSIGNMENTS);
        if (!(GrantedRights.decide(rule, 0, new ListPartitionReassignmentsRequestData().setTopics(null),
                GrantedRights
                        .of()) instanceof AccessDecision.Refused<?, ListPartitionReassignmentsResponseData>(var response)))
            throw new AssertionError("it is not refused");
        assertThat(response.errorCode()).isEqualTo(Errors.CLUSTER_AUTHORIZATION_FAILED.code());
        assertThat(response.errorMessage()).isEqualTo("User:ann may not Describe the cluster");
    }

    @Test
    void onlyThePermittedTopicsAreHandled() {
        AccessRule<CreatePartitionsRequestData, CreatePartitionsResponseData> rule = rule(
                ApiKeys.CREATE_PARTITIONS);
        CreatePartitionsRequestData request = new CreatePartitionsRequestData();
        request.topics().add(new CreatePartitionsTopic().setName("secret").setCount(3));
        request.topics().add(new CreatePartitionsTopic().setName("orders").setCount(3));
        if (!(GrantedRights.decide(rule, 3, request,
                GrantedRights.of(GrantedRights
                        .onTopic(AclOperation.ALTER,
                                "orders"))) instanceof AccessDecision.Restricted<CreatePartitionsRequestData, CreatePartitionsResponseData> restricted))
            throw new AssertionError("it is not restricted");
        assertThat(restricted.permitted().topics()).extracting(CreatePartitionsTopic::name)
                .containsExactly("orders");
        assertThat(request.topics()).as("the request itself").hasSize(2);
        CreatePartitionsResponseData response = restricted.completion()
                .apply(new CreatePartitionsResponseData());
        assertThat(response.results()).singleElement().satisfies(each -> {
            assertThat(each.name()).isEqualTo("secret");
            assertThat(each.errorCode()).isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED.code());
            assertThat(each.errorMessage()).isEqualTo("User:ann may not Alter topic secret");
        });
    }

    /** Brokers' loggers, and client metrics subscriptions, belong to the cluster. */
    @Test
    void configsNeedTheRightToTheirOwner() {
        AccessRule<DescribeConfigsRequestData, DescribeConfigsResponseData> rule = rule(
                ApiKeys.DESCRIBE_CONFIGS);
        DescribeConfigsRequestData request = new DescribeConfigsRequestData();
        for (ConfigResource.Type each : ConfigResource.Type.values())
            request.resources()
                    .add(new DescribeConfigsResource().setResourceType(each.id()).setResourceName("1"));
        if (!(GrantedRights.decide(rule, 4, request,
                GrantedRights
                        .of()) instanceof AccessDecision.Restricted<DescribeConfigsRequestData, DescribeConfigsResponseData> restricted))
            throw new AssertionError("it is not restricted");
        assertThat(restricted.permitted().resources()).as("only the unknown type is left to the handler")
                .extracting(DescribeConfigsResource::resourceType)
                .containsExactly(ConfigResource.Type.UNKNOWN.id());
        assertThat(restricted.completion().apply(new DescribeConfigsResponseData()).results())
                .extracting(DescribeConfigsResult::errorCode).containsExactlyInAnyOrder(
                        Errors.TOPIC_AUTHORIZATION_FAILED.code(), Errors.GROUP_AUTHORIZATION_FAILED.code(),
                        Errors.CLUSTER_AUTHORIZATION_FAILED.code(),
                        Errors.CLUSTER_AUTHORIZATION_FAILED.code(),
                        Errors.CLUSTER_AUTHORIZATION_FAILED.code());
    }

    @Test
    void nobodyIsRefusedWithoutAnAuthorizer() {
        for (ApiHandler<?, ?> each : HANDLERS) {
            ApiKeys key = each.key();
            AccessRule<ApiMessage, ApiMessage> rule = rule(key);
            if (!COMPLETES_EACH_RESPONSE.contains(key))
                assertThat(GrantedRights.decide(rule, key.latestVersion(), key.messageType.newRequest(),
                        TestAccess.ALLOW_ALL)).as(key.name).isInstanceOf(AccessDecision.Granted.class);
        }
    }
}
