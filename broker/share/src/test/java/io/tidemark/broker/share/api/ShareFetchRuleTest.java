package io.tidemark.broker.share.api;

import static io.tidemark.broker.access.GrantedRights.onTopic;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.access.GrantedRights;
import io.tidemark.broker.access.TopicNames;
import io.tidemark.broker.api.AccessDecision;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.ClientAccess;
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

/** ShareFetchLimitsTest has the rights on the topics of a session, which the handler checks. */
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
            .replay(Events.topic(OPEN, "open")).replay(Events.topic(SECRET, "secret"))));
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
                new ClientAccess(KafkaPrincipal.ANONYMOUS, InetAddress.getLoopbackAddress(), authorizer,
                        () -> newest, _ -> {}));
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
    void theGroupNeedsARight() {
        assertThat(decide(fetch(0, OPEN), GrantedRights.of(onTopic(AclOperation.READ, "open"))))
                .isInstanceOf(AccessDecision.Refused.class);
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
