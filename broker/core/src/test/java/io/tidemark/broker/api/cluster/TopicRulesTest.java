package io.tidemark.broker.api.cluster;

import static io.tidemark.broker.access.GrantedRights.onTopic;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.access.GrantedRights;
import io.tidemark.broker.api.AccessDecision;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.id.RestoredTopic;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicConfigs;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsResponseData.DeletableTopicResult;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData.Cursor;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData.TopicRequest;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Tests that topics are invisible to clients that may not describe them. */
class TopicRulesTest {
    private static final Uuid ORDERS = new Uuid(1, 1);
    private static final Uuid SECRET = new Uuid(1, 2);
    private static final ClusterImage IMAGE = image("orders", ORDERS, "secret", SECRET);

    private static ClusterImage image(Object... namesAndIds) {
        ClusterImage image = ClusterImage.EMPTY;
        for (int i = 0; i < namesAndIds.length; i += 2)
            image = image.replay(Events.topic((Uuid) namesAndIds[i + 1], (String) namesAndIds[i]));
        return image;
    }

    private static <Q extends ApiMessage, R extends ApiMessage> AccessDecision.Restricted<Q, R> restricted(
            AccessRule<Q, R> rule, int version, Q request, GrantedRights rights) {
        return switch (GrantedRights.decide(rule, version, request, rights)) {
            case AccessDecision.Restricted<Q, R> restricted -> restricted;
            case AccessDecision<Q, R> other -> throw new AssertionError("it is " + other);
        };
    }

    private static DeleteTopicsRequestData delete(Object... namesAndIds) {
        DeleteTopicsRequestData request = new DeleteTopicsRequestData();
        for (Object each : namesAndIds)
            request.topics().add(each instanceof Uuid id ? new DeleteTopicState().setName(null).setTopicId(id)
                    : new DeleteTopicState().setName((String) each));
        return request;
    }

    @Test
    void anErrorDoesNotTellWhetherAnInvisibleTopicExists() {
        DeleteTopicsRequestData request = delete("orders", "secret", "none", SECRET, new Uuid(1, 9));
        AccessDecision.Restricted<DeleteTopicsRequestData, DeleteTopicsResponseData> decision = restricted(
                new DeleteTopicsRule(() -> IMAGE), 6, request, GrantedRights
                        .of(onTopic(AclOperation.DELETE, "orders"),
                                onTopic(AclOperation.DESCRIBE, "orders")));
        assertThat(decision.permitted().topics()).extracting(DeleteTopicState::name)
                .containsExactly("orders");
        List<DeletableTopicResult> refused = List
                .copyOf(decision.completion().apply(new DeleteTopicsResponseData()).responses());
        assertThat(refused).extracting(DeletableTopicResult::name).containsExactly("secret", "none", null,
                null);
        assertThat(refused).extracting(each -> Errors.forCode(each.errorCode())).containsExactly(
                Errors.TOPIC_AUTHORIZATION_FAILED, Errors.TOPIC_AUTHORIZATION_FAILED,
                Errors.TOPIC_AUTHORIZATION_FAILED, Errors.UNKNOWN_TOPIC_ID);
        assertThat(refused).extracting(DeletableTopicResult::errorMessage).noneMatch(
                each -> each.contains("secret") && !each.equals("User:ann may not Delete topic secret"));
    }

    @Test
    void aVisibleTopicThatIsMissingIsCalledUnknown() {
        AccessDecision<DeleteTopicsRequestData, DeleteTopicsResponseData> decision = GrantedRights.decide(
                new DeleteTopicsRule(() -> IMAGE), 6, delete("none", "orders"), GrantedRights
                        .of(onTopic(AclOperation.DESCRIBE, "none"),
                                onTopic(AclOperation.DESCRIBE, "orders")));
        if (!(decision instanceof AccessDecision.Refused<?, DeleteTopicsResponseData>(var response)))
            throw new AssertionError("it is " + decision);
        assertThat(response.responses()).extracting(each -> Errors.forCode(each.errorCode()))
                .containsExactly(Errors.UNKNOWN_TOPIC_OR_PARTITION, Errors.TOPIC_AUTHORIZATION_FAILED);
    }

    @Test
    void aCreatedTopicsConfigsNeedARightOfTheirOwn() {
        CreateTopicsRequestData request = new CreateTopicsRequestData();
        request.topics().add(new CreatableTopic().setName("new"));
        request.topics().add(new CreatableTopic().setName("other"));
        AccessDecision.Restricted<CreateTopicsRequestData, CreateTopicsResponseData> decision = restricted(
                new CreateTopicsRule(), 7, request, GrantedRights.of(onTopic(AclOperation.CREATE, "new")));
        assertThat(decision.permitted().topics()).extracting(CreatableTopic::name).containsExactly("new");
        CreateTopicsResponseData response = new CreateTopicsResponseData();
        response.topics().add(new CreatableTopicResult().setName("new").setTopicId(ORDERS).setNumPartitions(3)
                .setReplicationFactor((short) 1).setConfigs(List.of(new CreatableTopicConfigs())));
        assertThat(decision.completion().apply(response).topics()).satisfiesExactly(
                created -> assertThat(created)
                        .isEqualTo(new CreatableTopicResult().setName("new").setTopicId(ORDERS)
                                .setTopicConfigErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code())),
                refused -> {
                    assertThat(refused.name()).isEqualTo("other");
                    assertThat(refused.errorCode()).isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED.code());
                });
    }

    /** A cursor can name a topic that was deleted between two pages. */
    @Test
    void thePagesOfAllTopicsHaveOnlyTheVisibleOnes() {
        ClusterImage image = image("a", new Uuid(2, 1), "b", new Uuid(2, 2), "d", new Uuid(2, 4), "e",
                new Uuid(2, 5));
        DescribeTopicPartitionsRule rule = new DescribeTopicPartitionsRule(() -> image);
        GrantedRights rights = GrantedRights.of(onTopic(AclOperation.DESCRIBE, "a"),
                onTopic(AclOperation.DESCRIBE, "d"), onTopic(AclOperation.DESCRIBE, "e"));
        DescribeTopicPartitionsRequestData request = new DescribeTopicPartitionsRequestData()
                .setResponsePartitionLimit(1);
        assertThat(restricted(rule, 0, request, rights).permitted().topics()).extracting(TopicRequest::name)
                .containsExactly("a", "d");
        request.setCursor(new Cursor().setTopicName("c").setPartitionIndex(4));
        DescribeTopicPartitionsRequestData next = restricted(rule, 0, request, rights).permitted();
        assertThat(next.topics()).extracting(TopicRequest::name).containsExactly("d", "e");
        assertThat(next.cursor()).isNull();
        AccessDecision<DescribeTopicPartitionsRequestData, DescribeTopicPartitionsResponseData> nothing = GrantedRights
                .decide(rule, 0, request, GrantedRights.of());
        if (!(nothing instanceof AccessDecision.Refused<?, DescribeTopicPartitionsResponseData>(var response)))
            throw new AssertionError("it is " + nothing);
        assertThat(response.topics()).isEmpty();
    }

    @Test
    void restoringATopicNeedsAlterOnTheCluster() {
        CreatableTopic restored = new CreatableTopic().setName("restored");
        restored.configs()
                .add(new CreatableTopicConfig().setName(RestoredTopic.CONFIG).setValue(SECRET + ":5000"));
        CreateTopicsRequestData request = new CreateTopicsRequestData();
        request.topics().add(restored);
        request.topics().add(new CreatableTopic().setName("plain"));
        AccessRight create = AccessRight.onCluster(AclOperation.CREATE);
        AccessDecision.Restricted<CreateTopicsRequestData, CreateTopicsResponseData> decision = restricted(
                new CreateTopicsRule(), 7, request, GrantedRights.of(create));
        assertThat(decision.permitted().topics()).extracting(CreatableTopic::name).containsExactly("plain");
        assertThat(decision.completion().apply(new CreateTopicsResponseData()).topics())
                .extracting(each -> Errors.forCode(each.errorCode()))
                .containsExactly(Errors.CLUSTER_AUTHORIZATION_FAILED);
        assertThat(restricted(new CreateTopicsRule(), 7, request,
                GrantedRights.of(create, AccessRight.onCluster(AclOperation.ALTER))).permitted().topics())
                .hasSize(2);
    }
}
