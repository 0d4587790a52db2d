package io.tidemark.broker.api.records;

import static io.tidemark.broker.access.GrantedRights.onTopic;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.access.GrantedRights;
import io.tidemark.broker.access.TestAccess;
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
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchRequestData.ReplicaState;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.FetchMetadata;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.Test;

class FetchRuleTest {
    private static final Uuid OPEN = new Uuid(1, 1);
    private static final Uuid SECRET = new Uuid(1, 2);
    private static final Uuid UNKNOWN = new Uuid(1, 3);
    private static final GrantedRights ON_OPEN = GrantedRights.of(onTopic(AclOperation.READ, "open"));
    private static final int SESSION = 7;

    private Authorizer newest = ON_OPEN;
    private final FetchRule rule = new FetchRule(new TopicNames(() -> ClusterImage.EMPTY
            .replay(Events.topic(OPEN, "open")).replay(Events.topic(SECRET, "secret"))));
    private final ClientConnection connection = SimulatedClient.connection();

    private static FetchRequestData fetch(int sessionId, int epoch, Uuid... topics) {
        return new FetchRequestData().setSessionId(sessionId).setSessionEpoch(epoch).setTopics(Stream
                .of(topics)
                .map(each -> new FetchTopic().setTopicId(each).setPartitions(List.of(new FetchPartition())))
                .toList());
    }

    private AccessDecision<FetchRequestData, FetchResponseData> decide(FetchRequestData body,
            Authorizer authorizer) {
        newest = authorizer;
        RequestHeaderData header = new RequestHeaderData().setRequestApiKey(ApiKeys.FETCH.id)
                .setRequestApiVersion(ApiKeys.FETCH.latestVersion(false));
        return rule.admit(new ApiRequest<>(connection, header, body),
                new ClientAccess(KafkaPrincipal.ANONYMOUS, InetAddress.getLoopbackAddress(), authorizer,
                        () -> newest, _ -> {}));
    }

    private static Map<Uuid, Errors> errors(FetchResponseData response) {
        return response.responses().stream().collect(Collectors.toMap(FetchableTopicResponse::topicId,
                each -> Errors.forCode(each.partitions().getFirst().errorCode())));
    }

    private static void assertSessionEnds(AccessDecision<FetchRequestData, FetchResponseData> decision) {
        if (!(decision instanceof AccessDecision.Restricted<FetchRequestData, FetchResponseData> ended))
            throw new AssertionError("it is " + decision);
        assertThat(ended.permitted()).isEqualTo(fetch(SESSION, FetchMetadata.FINAL_EPOCH));
        assertThat(ended.completion().apply(new FetchResponseData()).errorCode())
                .isEqualTo(Errors.FETCH_SESSION_ID_NOT_FOUND.code());
    }

    /** A topic with an unknown id may be a secret one that the handler finds a moment later. */
    @Test
    void aFetchWithRefusedPartitionsBeginsNoSession() {
        if (!(decide(fetch(0, 0, OPEN, SECRET, UNKNOWN),
                ON_OPEN) instanceof AccessDecision.Restricted<FetchRequestData, FetchResponseData> restricted))
            throw new AssertionError("it is not restricted");
        assertThat(restricted.permitted()).isEqualTo(fetch(0, FetchMetadata.FINAL_EPOCH, OPEN));
        assertThat(errors(restricted.completion().apply(new FetchResponseData()))).isEqualTo(
                Map.of(SECRET, Errors.TOPIC_AUTHORIZATION_FAILED, UNKNOWN, Errors.UNKNOWN_TOPIC_ID));
    }

    /** Checks that the handler gets the whole request, and returns what completes its response. */
    private UnaryOperator<FetchResponseData> granted(FetchRequestData request, Authorizer authorizer) {
        FetchRequestData whole = request.duplicate();
        if (!(decide(request,
                authorizer) instanceof AccessDecision.Restricted<FetchRequestData, FetchResponseData> passed))
            throw new AssertionError("its response is not checked");
        assertThat(passed.permitted()).isEqualTo(whole);
        return passed.completion();
    }

    private void begin(int sessionId, FetchRequestData request, Authorizer authorizer) {
        assertThat(granted(request, authorizer).apply(new FetchResponseData().setSessionId(sessionId))
                .sessionId()).isEqualTo(sessionId);
    }

    private static FetchResponseData withRecords(Uuid... topics) {
        return new FetchResponseData().setResponses(Stream.of(topics)
                .map(each -> new FetchableTopicResponse().setTopicId(each)
                        .setPartitions(List.of(new PartitionData().setHighWatermark(1).setRecords(
                                MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[1]))))))
                .toList());
    }

    private static FetchRequestData ofFollower(FetchRequestData request) {
        return request.setReplicaState(new ReplicaState().setReplicaId(2));
    }

    @Test
    void aSessionLastsUntilAnAclChanges() {
        begin(SESSION, fetch(0, 0, OPEN), ON_OPEN);
        granted(fetch(SESSION, 1), ON_OPEN);
        assertSessionEnds(decide(fetch(SESSION, 2), new GrantedRights(ON_OPEN.rights())));
        begin(SESSION, fetch(0, 0, OPEN), ON_OPEN);
        granted(fetch(SESSION, 1), ON_OPEN);
        rule.onClosed(connection);
        assertSessionEnds(decide(fetch(SESSION, 2), ON_OPEN));
    }

    @Test
    void aRefusedPartitionEndsTheSessionThatItIsAddedTo() {
        begin(SESSION, fetch(0, 0, OPEN), ON_OPEN);
        assertSessionEnds(decide(fetch(SESSION, 1, SECRET), ON_OPEN));
    }

    @Test
    void anotherFetchOfTheConnectionDoesNotRenewASession() {
        begin(SESSION, fetch(0, 0, SECRET), TestAccess.ALLOW_ALL);
        begin(SESSION + 1, fetch(0, 0, OPEN), ON_OPEN);
        granted(fetch(SESSION + 1, 1), ON_OPEN);
        assertSessionEnds(decide(fetch(SESSION, 1), ON_OPEN));
    }

    @Test
    void aFollowersSessionCannotBeContinuedAsAConsumer() {
        begin(SESSION, ofFollower(fetch(0, 0, SECRET)), TestAccess.ALLOW_ALL);
        begin(SESSION + 1, fetch(0, 0, OPEN), ON_OPEN);
        assertSessionEnds(decide(fetch(SESSION, 1), ON_OPEN));
    }

    @Test
    void aFetchThatWaitsLosesTheRecordsOfARevokedTopic() {
        UnaryOperator<FetchResponseData> waiting = granted(fetch(0, 0, OPEN, SECRET), TestAccess.ALLOW_ALL);
        newest = ON_OPEN;
        FetchResponseData response = waiting.apply(withRecords(OPEN, SECRET));
        assertThat(errors(response))
                .isEqualTo(Map.of(OPEN, Errors.NONE, SECRET, Errors.TOPIC_AUTHORIZATION_FAILED));
        assertThat(response.responses())
                .map(each -> FetchResponse.recordsSize(each.partitions().getFirst()) > 0)
                .containsExactly(true, false);
    }

    @Test
    void aFollowersFetchThatWaitsLosesItsRecordsWithClusterAction() {
        UnaryOperator<FetchResponseData> waiting = granted(ofFollower(fetch(0, 0, OPEN)),
                TestAccess.ALLOW_ALL);
        assertThat(errors(waiting.apply(withRecords(OPEN)))).containsEntry(OPEN, Errors.NONE);
        newest = ON_OPEN;
        assertThat(errors(waiting.apply(withRecords(OPEN)))).containsEntry(OPEN,
                Errors.TOPIC_AUTHORIZATION_FAILED);
    }

    /** Also one that only repairs its replica, which reads more than consumers may. */
    @Test
    void brokersNeedClusterAction() {
        for (int replica : List.of(2, -2)) {
            FetchRequestData request = fetch(0, 0, OPEN)
                    .setReplicaState(new ReplicaState().setReplicaId(replica));
            if (!(decide(request,
                    ON_OPEN) instanceof AccessDecision.Refused<?, FetchResponseData>(var response)))
                throw new AssertionError("it is not refused");
            assertThat(errors(response)).containsEntry(OPEN, Errors.TOPIC_AUTHORIZATION_FAILED);
            granted(request, GrantedRights.of(AccessRight.onCluster(AclOperation.CLUSTER_ACTION)));
        }
    }
}
