package io.tidemark.broker.access.share;

import static io.tidemark.broker.access.cluster.GrantedRights.onTopic;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.access.AccessDecision;
import io.tidemark.broker.access.ClientAccess;
import io.tidemark.broker.access.TopicNames;
import io.tidemark.broker.access.cluster.GrantedRights;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.net.ClientConnection;
import io.tidemark.broker.net.SimulatedClient;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.access.Authorizer;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData.FetchPartition;
import org.apache.kafka.common.message.ShareFetchRequestData.FetchTopic;
import org.apache.kafka.common.message.ShareFetchRequestData.ForgottenTopic;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.message.ShareFetchResponseData.PartitionData;
import org.apache.kafka.common.message.ShareFetchResponseData.ShareFetchableTopicResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.Test;

class ShareFetchRuleTest {
    private static final Uuid OPEN = new Uuid(1, 1);
    private static final Uuid SECRET = new Uuid(1, 2);
    private static final AccessRight ON_GROUP = new AccessRight(AclOperation.READ, ResourceType.GROUP,
            "group");
    private static final GrantedRights ON_OPEN = GrantedRights.of(ON_GROUP,
            onTopic(AclOperation.READ, "open"));
    private static final GrantedRights ON_BOTH = GrantedRights.of(ON_GROUP,
            onTopic(AclOperation.READ, "open"),
            onTopic(AclOperation.READ, "secret"));

    private Authorizer newest = ON_BOTH;
    private final ShareFetchRule rule = new ShareFetchRule(new TopicNames(() -> ClusterImage.EMPTY
            .replay(Events.topic(OPEN, "open")).replay(Events.topic(SECRET, "secret"))), () -> newest);
    private final ClientConnection connection = SimulatedClient.connection();

    private static ShareFetchRequestData fetch(int epoch, Uuid... topics) {
        ShareFetchRequestData body = new ShareFetchRequestData().setGroupId("group").setMemberId("member")
                .setShareSessionEpoch(epoch);
        for (Uuid each : topics) {
            FetchTopic topic = new FetchTopic().setTopicId(each);
            topic.partitions().add(new FetchPartition().setPartitionIndex(3));
            body.topics().add(topic);
        }
        return body;
    }

    private AccessDecision<ShareFetchRequestData, ShareFetchResponseData> decide(ShareFetchRequestData body,
            Authorizer authorizer) {
        newest = authorizer;
        RequestHeaderData header = new RequestHeaderData().setRequestApiKey(ApiKeys.SHARE_FETCH.id)
                .setRequestApiVersion(ApiKeys.SHARE_FETCH.latestVersion(false));
        return rule.admit(new ApiRequest<>(connection, header, body),
                new ClientAccess(KafkaPrincipal.ANONYMOUS, InetAddress.getLoopbackAddress(), authorizer));
    }

    private static AccessDecision.Restricted<ShareFetchRequestData, ShareFetchResponseData> restricted(
            AccessDecision<ShareFetchRequestData, ShareFetchResponseData> decision) {
        if (decision instanceof AccessDecision.Restricted<ShareFetchRequestData, ShareFetchResponseData> restricted)
            return restricted;
        throw new AssertionError("it is " + decision);
    }

    private static Map<Uuid, Errors> errors(ShareFetchResponseData response) {
        return response.responses().stream().collect(Collectors.toMap(each -> each.topicId(),
                each -> Errors.forCode(each.partitions().getFirst().errorCode())));
    }

    @Test
    void aRefusedTopicIsToldInEachResponseAndComesBackWithItsRight() {
        var first = restricted(decide(fetch(0, OPEN, SECRET), ON_OPEN));
        assertThat(first.permitted().topics()).extracting(FetchTopic::topicId).containsExactly(OPEN);

        var second = restricted(decide(fetch(1), ON_OPEN));
        assertThat(second.permitted().topics()).isEmpty();
        assertThat(errors(second.completion().apply(new ShareFetchResponseData())))
                .isEqualTo(Map.of(SECRET, Errors.TOPIC_AUTHORIZATION_FAILED));

        var third = restricted(decide(fetch(2), ON_BOTH));
        assertThat(third.permitted().topics()).extracting(FetchTopic::topicId).containsExactly(SECRET);
        assertThat(errors(third.completion().apply(new ShareFetchResponseData()))).isEmpty();
        assertThat(restricted(decide(fetch(3), ON_BOTH)).permitted()).isEqualTo(fetch(3));
    }

    @Test
    void aRevokedTopicLeavesTheSession() {
        assertThat(restricted(decide(fetch(0, OPEN, SECRET), ON_BOTH)).permitted())
                .isEqualTo(fetch(0, OPEN, SECRET));
        assertThat(restricted(decide(fetch(1), ON_OPEN)).permitted().forgottenTopicsData())
                .containsExactly(new ForgottenTopic().setTopicId(SECRET).setPartitions(List.of(3)));
        assertThat(restricted(decide(fetch(2), ON_OPEN)).permitted().forgottenTopicsData()).isEmpty();
    }

    /** The topics of such a session are not known here, so their rights cannot be checked. */
    @Test
    void anUnknownSessionIsNotPassedOn() {
        assertThat(decide(fetch(5), ON_BOTH)).isEqualTo(new AccessDecision.Refused<>(
                new ShareFetchResponseData().setErrorCode(Errors.SHARE_SESSION_NOT_FOUND.code())));
    }

    @Test
    void theGroupNeedsARight() {
        assertThat(decide(fetch(0, OPEN), GrantedRights.of(onTopic(AclOperation.READ, "open"))))
                .isInstanceOf(AccessDecision.Refused.class);
    }

    @Test
    void aRequestThatTheHandlerRefusesDoesNotHideTheTopicsOfASession() {
        decide(fetch(0, SECRET), ON_BOTH);
        ShareFetchResponseData invalid = new ShareFetchResponseData()
                .setErrorCode(Errors.INVALID_REQUEST.code());
        assertThat(restricted(decide(fetch(0), ON_OPEN)).completion().apply(invalid)).isSameAs(invalid);
        assertThat(decide(fetch(1), ON_OPEN)).isEqualTo(new AccessDecision.Refused<>(
                new ShareFetchResponseData().setErrorCode(Errors.SHARE_SESSION_NOT_FOUND.code())));
    }

    @Test
    void aFetchThatWaitsLosesTheRecordsOfARevokedTopic() {
        var waiting = restricted(decide(fetch(0, OPEN, SECRET), ON_BOTH));
        newest = ON_OPEN;
        ShareFetchResponseData response = new ShareFetchResponseData();
        for (Uuid each : List.of(OPEN, SECRET))
            response.responses().add(new ShareFetchableTopicResponse().setTopicId(each)
                    .setPartitions(List.of(new PartitionData().setRecords(
                            MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[1]))))));
        assertThat(errors(waiting.completion().apply(response)))
                .isEqualTo(Map.of(OPEN, Errors.NONE, SECRET, Errors.TOPIC_AUTHORIZATION_FAILED));
        assertThat(response.responses().stream()
                .map(each -> each.partitions().getFirst().records().sizeInBytes() > 0))
                .containsExactly(true, false);
    }
}
