package io.tidemark.broker.api.cluster;

import static io.tidemark.broker.access.GrantedRights.onTopic;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.access.GrantedRights;
import io.tidemark.broker.access.TopicNames;
import io.tidemark.broker.api.AccessDecision;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class MetadataRuleTest {
    private static final int VERSION = 12;
    private static final Uuid SECRET = new Uuid(1, 2);
    private static final GrantedRights ON_OPEN = GrantedRights.of(onTopic(AclOperation.DESCRIBE, "open"));

    private final MetadataRule rule = new MetadataRule(new TopicNames(() -> ClusterImage.EMPTY
            .replay(Events.topic(new Uuid(1, 1), "open")).replay(Events.topic(SECRET, "secret"))), true);

    private static MetadataRequestData named(String... names) {
        return new MetadataRequestData().setTopics(
                Stream.of(names).map(each -> new MetadataRequestTopic().setName(each)).toList());
    }

    private static MetadataResponseData response(String... names) {
        MetadataResponseData response = new MetadataResponseData();
        for (String each : names)
            response.topics().add(new MetadataResponseTopic().setName(each));
        return response;
    }

    private AccessDecision.Restricted<MetadataRequestData, MetadataResponseData> restricted(int version,
            MetadataRequestData request, GrantedRights rights) {
        if (GrantedRights.decide(rule, version, request,
                rights) instanceof AccessDecision.Restricted<MetadataRequestData, MetadataResponseData> restricted)
            return restricted;
        throw new AssertionError("it is not restricted");
    }

    private static Map<String, Errors> errors(UnaryOperator<MetadataResponseData> completion,
            MetadataResponseData handled) {
        return completion.apply(handled).topics().stream()
                .collect(Collectors.toMap(MetadataResponseTopic::name,
                        each -> Errors.forCode(each.errorCode())));
    }

    @Test
    void aListOfAllTopicsHasOnlyTheVisibleOnes() {
        assertThat(
                errors(restricted(VERSION, new MetadataRequestData().setTopics(null), ON_OPEN).completion(),
                        response("open", "secret")))
                .isEqualTo(Map.of("open", Errors.NONE));
    }

    /** In version 0 a request without topics is for all of them. */
    @Test
    void whatIsLeftOfARefusedRequestDoesNotListAllTopics() {
        assertThat(errors(restricted(0, named("secret"), ON_OPEN).completion(), response("open", "secret")))
                .isEqualTo(Map.of("secret", Errors.TOPIC_AUTHORIZATION_FAILED));
    }

    @Test
    void anInvisibleTopicKeepsItsName() {
        MetadataRequestData byId = new MetadataRequestData().setTopics(
                Stream.of(SECRET).map(each -> new MetadataRequestTopic().setName(null).setTopicId(each))
                        .toList());
        MetadataResponseTopic topic = restricted(VERSION, byId, ON_OPEN).completion()
                .apply(new MetadataResponseData()).topics().iterator().next();
        assertThat(topic.name()).isNull();
        assertThat(topic.errorCode()).isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED.code());
    }

    @Test
    void aMissingTopicIsCreatedOnlyWithTheRightToCreateIt() {
        AccessRight describe = onTopic(AclOperation.DESCRIBE, "new");
        MetadataRequestData request = named("new");
        assertThat(restricted(VERSION, request, GrantedRights.of(describe)).permitted().topics()).isEmpty();
        assertThat(GrantedRights.decide(rule, VERSION, request,
                GrantedRights.of(describe, onTopic(AclOperation.CREATE, "new"))))
                .isInstanceOf(AccessDecision.Granted.class);
        assertThat(GrantedRights.decide(rule, VERSION, request,
                GrantedRights.of(describe, AccessRight.onCluster(AclOperation.CREATE))))
                .isInstanceOf(AccessDecision.Granted.class);
        assertThat(GrantedRights.decide(rule, VERSION, request.duplicate().setAllowAutoTopicCreation(false),
                GrantedRights.of(describe))).isInstanceOf(AccessDecision.Granted.class);
    }

    @Test
    void theResponseTellsTheRealOperations() {
        MetadataRequestData request = named("open").setIncludeTopicAuthorizedOperations(true);
        MetadataResponseTopic topic = restricted(VERSION, request, ON_OPEN).completion()
                .apply(response("open"))
                .topics().find("open");
        assertThat(topic.topicAuthorizedOperations()).isEqualTo(1 << AclOperation.DESCRIBE.code());
    }

    @Test
    void namesNextToARefusedIdDoNotReachTheHandler() {
        MetadataRequestData request = new MetadataRequestData().setTopics(List.of(
                new MetadataRequestTopic().setName(null).setTopicId(new Uuid(9, 9)),
                new MetadataRequestTopic().setName("secret"), new MetadataRequestTopic().setName("new")));
        assertThat(restricted(VERSION, request, ON_OPEN).permitted().topics()).isEmpty();
    }
}
