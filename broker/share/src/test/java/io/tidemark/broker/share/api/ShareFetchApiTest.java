package io.tidemark.broker.share.api;

import static io.tidemark.broker.api.TestRequests.BY_ID_VERSION;
import static io.tidemark.broker.api.TestRequests.T0;
import static io.tidemark.broker.api.TestRequests.records;
import static io.tidemark.broker.api.TestRequests.write;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.api.TestBroker;
import io.tidemark.broker.net.OpenPaths;
import io.tidemark.broker.net.RawClient;
import io.tidemark.broker.net.Waits;
import io.tidemark.broker.share.DeliveryState;
import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.ShareState;
import io.tidemark.broker.share.StateBatch;
import io.tidemark.broker.share.StateUpdate;
import io.tidemark.common.port.MemoryBudget;
import io.tidemark.common.port.StateKind;
import io.tidemark.common.quota.QuotaKind;
import java.io.IOException;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgePartition;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgeTopic;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData.AcknowledgementBatch;
import org.apache.kafka.common.message.ShareFetchRequestData.FetchPartition;
import org.apache.kafka.common.message.ShareFetchRequestData.FetchTopic;
import org.apache.kafka.common.message.ShareFetchRequestData.ForgottenTopic;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.message.ShareFetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests share consumers over real connections, with records from real logs. */
class ShareFetchApiTest {
    private static final int VERSION = 2;
    private static final byte ACCEPT = 1;
    private static final byte RELEASE = 2;

    /** Longer than any test, so no fetch is completed by its timeout. */
    private static final int NO_TIMEOUT_MS = 600_000;
    private static final int SHORT_WAIT_MS = 200;

    @TempDir
    private Path root;

    private final TestShares shares = new TestShares();
    private TestBroker broker;
    private RawClient client;
    private Uuid id;

    @BeforeEach
    void begin() throws Exception {
        broker = new TestBroker(root, shares);
        id = broker.topic("t", 2);
        client = broker.connect();
        broker.setShareVersion(2);
        broker.resetShareGroups("group", "earliest");
        shares.states.initialize(new SharePartitionId("group", id, 0), 1, ShareState.UNDECIDED, _ -> {});
    }

    @AfterEach
    void end() throws Exception {
        client.close();
        broker.close();
    }

    private void produce(int count) throws Exception {
        for (int i = 0; i < count; i++)
            assertThat(write(broker, BY_ID_VERSION, "t", id, 0, records(T0, T0)).errorCode()).isZero();
    }

    private ShareFetchRequestData request(String member, int epoch, AcknowledgementBatch... said) {
        ShareFetchRequestData request = new ShareFetchRequestData().setGroupId("group").setMemberId(member)
                .setShareSessionEpoch(epoch).setMaxWaitMs(NO_TIMEOUT_MS).setMinBytes(1).setMaxBytes(1 << 20)
                .setMaxRecords(500).setBatchSize(500);
        FetchPartition partition = new FetchPartition().setPartitionIndex(0)
                .setAcknowledgementBatches(List.of(said));
        FetchTopic topic = new FetchTopic().setTopicId(id);
        topic.partitions().add(partition);
        if (epoch == 0 || said.length > 0)
            request.topics().add(topic);
        return request;
    }

    private static AcknowledgementBatch said(long first, long last, byte type) {
        return new AcknowledgementBatch().setFirstOffset(first).setLastOffset(last)
                .setAcknowledgeTypes(List.of(type));
    }

    private void send(RawClient to, ShareFetchRequestData request) throws IOException {
        to.send(broker.frame(ApiKeys.SHARE_FETCH, VERSION, request));
    }

    private ShareFetchResponseData fetch(ShareFetchRequestData request) throws IOException {
        send(client, request);
        return broker.receive(client, ApiKeys.SHARE_FETCH, VERSION);
    }

    /** Describes a response as "first-last x deliveries" for each range. */
    private static List<String> acquired(ShareFetchResponseData response) {
        assertThat(Errors.forCode(response.errorCode())).isEqualTo(Errors.NONE);
        List<String> all = new ArrayList<>();
        response.responses()
                .forEach(topic -> topic.partitions().forEach(each -> each.acquiredRecords().forEach(
                        range -> all.add(range.firstOffset() + "-" + range.lastOffset() + " x "
                                + range.deliveryCount()))));
        return all;
    }

    private static PartitionData only(ShareFetchResponseData response) {
        return response.responses().iterator().next().partitions().getFirst();
    }

    private static Errors error(ShareFetchResponseData response) {
        return Errors.forCode(response.errorCode());
    }

    @Test
    void aResetByAnEndlessDurationStartsAtTheFirstRecord() throws Exception {
        broker.resetShareGroups("group", "by_duration:" + ChronoUnit.FOREVER.getDuration());
        produce(1);
        assertThat(acquired(fetch(request("one", 0)))).containsExactly("0-1 x 1");
    }

    @Test
    void twoConsumersOfOnePartitionGetDifferentRecords() throws Exception {
        produce(3);
        assertThat(acquired(fetch(request("one", 0).setMaxRecords(2)))).containsExactly("0-1 x 1");
        try (RawClient other = broker.connect()) {
            send(other, request("two", 0));
            ShareFetchResponseData second = broker.receive(other, ApiKeys.SHARE_FETCH, VERSION);
            assertThat(acquired(second)).containsExactly("2-5 x 1");
            assertThat(only(second).records().sizeInBytes()).as("the batches of these records alone")
                    .isEqualTo(2 * records(T0, T0).sizeInBytes());
        }
    }

    @Test
    void aConsumerThatDisconnectsWhileItWaitsLeavesNoRequestInMemory() throws Exception {
        send(client, request("one", 0));
        Waits.until("the fetch waits", () -> broker.requests.count() > 0);

        client.close();

        Waits.until("its memory is free", () -> broker.requests.count() == 0);
    }

    @Test
    void deliveredRecordsKeepNoFileOpen() throws Exception {
        produce(3);
        assertThat(acquired(fetch(request("one", 0).setMaxRecords(2)))).containsExactly("0-1 x 1");
        assertThat(OpenPaths.below(root)).anyMatch(each -> each.contains(".log"));
        send(client, request("one", 1, said(0, 1, RELEASE)));
        client.close();

        broker.delete("t", id, 2);

        Waits.until("the segments are closed",
                () -> OpenPaths.below(root).stream().noneMatch(each -> each.contains(".log")));
    }

    @Test
    void recordsThatArePassedBackComeInTheSameResponse() throws Exception {
        produce(2);
        fetch(request("one", 0));
        ShareFetchResponseData again = fetch(request("one", 1, said(0, 0, ACCEPT), said(1, 2, RELEASE)));
        assertThat(acquired(again)).containsExactly("1-2 x 2");
        assertThat(only(again).acknowledgeErrorCode()).isZero();
    }

    @Test
    void aWaitingFetchGetsRecordsOnceTheyAreWritten() throws Exception {
        send(client, request("one", 0));
        produce(1);
        assertThat(acquired(broker.receive(client, ApiKeys.SHARE_FETCH, VERSION))).containsExactly("0-1 x 1");
    }

    /** The response to the second request could not be sent before that to the first one. */
    @Test
    void anotherRequestEndsTheWait() throws Exception {
        produce(1);
        fetch(request("one", 0));
        send(client, request("one", 1));
        ShareAcknowledgeRequestData said = new ShareAcknowledgeRequestData().setGroupId("group")
                .setMemberId("one")
                .setShareSessionEpoch(2);
        AcknowledgeTopic topic = new AcknowledgeTopic().setTopicId(id);
        topic.partitions().add(new AcknowledgePartition().setAcknowledgementBatches(
                List.of(new ShareAcknowledgeRequestData.AcknowledgementBatch().setFirstOffset(0)
                        .setLastOffset(1)
                        .setAcknowledgeTypes(List.of(ACCEPT)))));
        said.topics().add(topic);
        client.send(broker.frame(ApiKeys.SHARE_ACKNOWLEDGE, VERSION, said));
        assertThat(acquired(broker.receive(client, ApiKeys.SHARE_FETCH, VERSION))).isEmpty();
        ShareAcknowledgeResponseData done = broker.receive(client, ApiKeys.SHARE_ACKNOWLEDGE, VERSION);
        assertThat(done.responses().iterator().next().partitions().getFirst().errorCode()).isZero();
    }

    @Test
    void aClosedConnectionPassesItsRecordsOn() throws Exception {
        produce(1);
        try (RawClient dying = broker.connect()) {
            send(dying, request("one", 0));
            assertThat(acquired(broker.receive(dying, ApiKeys.SHARE_FETCH, VERSION)))
                    .containsExactly("0-1 x 1");
            send(client, request("two", 0));
        }
        assertThat(acquired(broker.receive(client, ApiKeys.SHARE_FETCH, VERSION))).containsExactly("0-1 x 2");
    }

    /** A consumer forgets a partition at each change of its assignment, while it still processes the records. */
    @Test
    void aSessionKeepsItsRecordsOfAForgottenPartition() throws Exception {
        produce(1);
        fetch(request("one", 0));
        fetch(forgetting("one", 1));
        produce(1);

        assertThat(acquired(fetch(request("two", 0)))).containsExactly("2-3 x 1");
        assertThat(only(fetch(request("one", 2, said(0, 1, ACCEPT)).setMaxWaitMs(0))).acknowledgeErrorCode())
                .isEqualTo(Errors.NONE.code());
    }

    @Test
    void theEndOfASessionReleasesItsRecordsOfAForgottenPartition() throws Exception {
        produce(1);
        fetch(request("one", 0));
        fetch(forgetting("one", 1));
        fetch(request("one", -1));

        assertThat(acquired(fetch(request("two", 0)))).containsExactly("0-1 x 2");
    }

    @Test
    void aFullBudgetRefusesNewSessionsAndEndedOnesReturnTheirMemory() throws Exception {
        MemoryBudget budget = broker.budget(StateKind.SESSIONS);
        produce(1);
        fetch(request("one", 0));
        budget.add(budget.limitBytes());

        assertThat(error(fetch(request("two", 0)))).isEqualTo(Errors.SHARE_SESSION_LIMIT_REACHED);
        produce(1);
        assertThat(acquired(fetch(request("one", 1, said(0, 1, ACCEPT))))).containsExactly("2-3 x 1");
        fetch(request("one", -1));
        Waits.until("all is returned", () -> budget.usedBytes() == budget.limitBytes());
    }

    private ShareFetchRequestData forgetting(String member, int epoch) {
        return request(member, epoch).setMaxWaitMs(0)
                .setForgottenTopicsData(
                        List.of(new ForgottenTopic().setTopicId(id).setPartitions(List.of(0))));
    }

    @Test
    void theStrictModeDividesBatches() throws Exception {
        produce(2);
        assertThat(acquired(fetch(request("one", 0).setMaxRecords(3).setShareAcquireMode((byte) 1))))
                .containsExactly("0-2 x 1");
        assertThat(acquired(fetch(request("one", 1).setMaxRecords(3).setShareAcquireMode((byte) 1))))
                .containsExactly("3-3 x 1");
    }

    /** As Apache Kafka 4.4 answers. */
    @Test
    void sessionsFollowTheirEpochs() throws Exception {
        produce(1);
        assertThat(error(fetch(request("one", 1)))).isEqualTo(Errors.SHARE_SESSION_NOT_FOUND);
        assertThat(error(fetch(request("one", -1)))).isEqualTo(Errors.SHARE_SESSION_NOT_FOUND);
        assertThat(error(fetch(request("one", -5)))).isEqualTo(Errors.INVALID_SHARE_SESSION_EPOCH);
        assertThat(error(fetch(request("one", 0, said(0, 0, ACCEPT))))).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(error(fetch(request("one", 0)))).isEqualTo(Errors.NONE);
        assertThat(error(fetch(request("one", 2)))).isEqualTo(Errors.INVALID_SHARE_SESSION_EPOCH);
        assertThat(error(fetch(request("one", 1).setMaxWaitMs(0)))).isEqualTo(Errors.NONE);
        assertThat(error(fetch(request("one", 2).setIsRenewAck(true)))).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(error(fetch(request("one", -1)))).isEqualTo(Errors.NONE);
        assertThat(error(fetch(request("one", 2)))).isEqualTo(Errors.SHARE_SESSION_NOT_FOUND);
    }

    /** No config can be set for a group with an empty name; a look at its configs once ended the node. */
    @Test
    void aRequestWithoutAGroupIsRefused() throws Exception {
        assertThat(error(fetch(request("one", 0).setGroupId("")))).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(error(fetch(request("one", 0).setGroupId(null)))).isEqualTo(Errors.INVALID_REQUEST);
    }

    /** A byte that is not UTF-8 becomes a character of three bytes. */
    @Test
    void aGroupIdThatIsTooLongForTheLogsIsRefused() throws Exception {
        byte[] frame = broker.frame(ApiKeys.SHARE_FETCH, VERSION,
                request("one", 0).setGroupId("~".repeat(20_000)).setMaxWaitMs(0));
        Arrays.fill(frame, 1_000, frame.length - 1_000, (byte) 0xff);
        client.send(frame);
        assertThat(client.isClosed()).isTrue();
    }

    @Test
    void unknownPartitionsAreToldEachTime() throws Exception {
        ShareFetchRequestData unknown = request("one", 0).setMaxWaitMs(0);
        unknown.topics().clear();
        FetchTopic topic = new FetchTopic().setTopicId(id);
        topic.partitions().add(new FetchPartition().setPartitionIndex(9));
        unknown.topics().add(topic);
        assertThat(only(fetch(unknown)).errorCode()).isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION.code());
        assertThat(only(fetch(request("one", 1).setMaxWaitMs(0))).errorCode())
                .isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION.code());
    }

    /** As Apache Kafka 4.4 answers. */
    @Test
    void aGroupWithoutAStateGetsAnErrorInsteadOfNothing() throws Exception {
        produce(1);
        ShareFetchResponseData response = fetch(
                request("one", 0).setGroupId("nobody").setMaxWaitMs(SHORT_WAIT_MS));
        assertThat(only(response).errorCode()).isEqualTo(Errors.UNKNOWN_SERVER_ERROR.code());
        assertThat(only(response).errorMessage()).contains("no state");
        shares.states.initialize(new SharePartitionId("nobody", id, 0), 1, 0, _ -> {});
        assertThat(acquired(fetch(request("one", 1).setGroupId("nobody")))).containsExactly("0-1 x 1");
    }

    @Test
    void aRecordIsGivenUpAfterItsLastDelivery() throws Exception {
        produce(1);
        fetch(request("one", 0));
        assertThat(acquired(fetch(request("one", 1, said(0, 0, RELEASE), said(1, 1, ACCEPT)))))
                .containsExactly("0-0 x 2");
        for (int i = 2; i < 5; i++)
            assertThat(acquired(fetch(request("one", i, said(0, 0, RELEASE)))))
                    .containsExactly("0-0 x " + (i + 1));
        send(client, request("one", 5, said(0, 0, RELEASE)));
        produce(1);
        assertThat(acquired(broker.receive(client, ApiKeys.SHARE_FETCH, VERSION))).containsExactly("2-3 x 1");
    }

    /** Begins a session with both partitions, each with one batch that was delivered so often, and takes nothing. */
    private void beginWithTwoPartitions(int... deliveries) throws Exception {
        ShareFetchRequestData both = request("one", 0).setMaxWaitMs(0);
        both.topics().find(id).partitions().add(new FetchPartition().setPartitionIndex(1));
        for (int i = 0; i < 2; i++) {
            SharePartitionId partition = new SharePartitionId("group", id, i);
            write(broker, BY_ID_VERSION, "t", id, i, records(T0, T0));
            shares.states.initialize(partition, 1, 0, _ -> {});
            shares.states.write(partition, new StateUpdate(1, 0, 0, 0,
                    List.of(new StateBatch(0, 1, DeliveryState.AVAILABLE, deliveries[i]))), _ -> {});
        }
        assertThat(acquired(fetch(both))).as("while the states are read").isEmpty();
    }

    private ShareFetchRequestData accepting(int epoch, int partition, long first, long last) {
        ShareFetchRequestData request = request("one", epoch, said(first, last, ACCEPT));
        request.topics().find(id).partitions().iterator().next().setPartitionIndex(partition);
        return request;
    }

    private List<String> fetchAhead(int epoch) throws IOException {
        return acquired(fetch(request("one", epoch).setMaxWaitMs(SHORT_WAIT_MS)));
    }

    @Test
    void aConsumerThatHoldsALastDeliveryGetsNoOtherRecords() throws Exception {
        beginWithTwoPartitions(4, 4);
        ShareFetchResponseData first = fetch(request("one", 1));
        assertThat(acquired(first)).containsExactly("0-0 x 5");
        assertThat(fetchAhead(2)).isEmpty();
        assertThat(fetchAhead(3)).isEmpty();
        assertThat(acquired(fetch(accepting(4, only(first).partitionIndex(), 0, 0))))
                .singleElement().asString().endsWith(" x 5");
    }

    /** The second fetch of a session begins with partition 1. */
    @Test
    void aLastDeliveryWaitsForTheRecordsOfOtherPartitions() throws Exception {
        beginWithTwoPartitions(4, 0);
        assertThat(acquired(fetch(request("one", 1)))).containsExactly("0-1 x 1");
        assertThat(fetchAhead(2)).isEmpty();
        write(broker, BY_ID_VERSION, "t", id, 1, records(T0, T0));
        assertThat(fetchAhead(3)).as("new records, which would put off the last delivery").isEmpty();

        assertThat(acquired(fetch(accepting(4, 1, 0, 1)))).containsExactly("0-0 x 5");
        assertThat(fetchAhead(5)).isEmpty();
        assertThat(acquired(fetch(accepting(6, 0, 0, 0)))).containsExactly("1-1 x 5");
        assertThat(acquired(fetch(accepting(7, 0, 1, 1)))).containsExactly("2-3 x 1");
        produce(1);
        assertThat(acquired(fetch(request("one", 8)))).as("fetched ahead again").containsExactly("2-3 x 1");
    }

    @Test
    void aConsumerFetchesAheadAgainOnceOthersHaveTheLastDeliveries() throws Exception {
        beginWithTwoPartitions(4, 0);
        assertThat(acquired(fetch(request("one", 1)))).containsExactly("0-1 x 1");
        assertThat(fetchAhead(2)).isEmpty();
        assertThat(acquired(fetch(request("two", 0)))).containsExactly("0-0 x 5");
        assertThat(acquired(fetch(request("three", 0)))).containsExactly("1-1 x 5");
        produce(1);
        assertThat(acquired(fetch(request("one", 3)))).containsExactly("2-3 x 1");
    }

    // ---- limits and rights

    @Test
    void onlyTheFirstBatchExceedsTheSizeOfAResponse() throws Exception {
        beginWithTwoPartitions(0, 0);
        assertThat(acquired(fetch(request("one", 1).setMaxBytes(records(T0, T0).sizeInBytes() + 1))))
                .containsExactly("0-1 x 1");
    }

    @Test
    void aConsumerAboveItsQuotaIsDelayedWhileItHoldsNoRecords() throws Exception {
        produce(2);
        broker.limitClients(QuotaKind.CONSUMED_BYTES, 1);
        ShareFetchResponseData first = fetch(request("one", 0));
        assertThat(acquired(first)).containsExactly("0-1 x 1");
        assertThat(first.throttleTimeMs()).isZero();

        ShareFetchResponseData second = fetch(request("one", 1, said(0, 1, ACCEPT)));
        assertThat(acquired(second)).isEmpty();
        assertThat(only(second).acknowledgeErrorCode()).isZero();
        assertThat(second.throttleTimeMs()).isPositive();

        ShareFetchResponseData again = broker.sendAndReceive(ApiKeys.SHARE_FETCH, VERSION, request("two", 0));
        assertThat(acquired(again)).as("on a new connection").isEmpty();
    }

    @Test
    void fetchesCountTowardsTheQuotaOnRequestTime() throws Exception {
        broker.limitClients(QuotaKind.REQUEST_TIME, 0.000_01);
        assertThat(fetch(request("one", 0).setMaxWaitMs(0)).throttleTimeMs()).isEqualTo(1_000);
    }

    @Test
    void aRevokedTopicIsRefusedInEachResponseAndComesBackWithItsRight() throws Exception {
        produce(1);
        fetch(request("one", 0));
        shares.unreadableTopics.add("t");
        // Requests that fail as a whole must not make the check forget the topic.
        assertThat(error(fetch(forgetting("one", 7)))).isEqualTo(Errors.INVALID_SHARE_SESSION_EPOCH);
        assertThat(error(fetch(request("one", 0).setShareAcquireMode((byte) 9))))
                .isEqualTo(Errors.INVALID_REQUEST);

        short denied = Errors.TOPIC_AUTHORIZATION_FAILED.code();
        assertThat(only(fetch(request("one", 1, said(0, 1, ACCEPT)))).acknowledgeErrorCode())
                .isEqualTo(denied);
        ShareFetchResponseData refused = fetch(request("one", 2));
        assertThat(only(refused).errorCode()).isEqualTo(denied);
        assertThat(only(refused).records().sizeInBytes()).isZero();

        shares.unreadableTopics.clear();
        assertThat(acquired(fetch(request("one", 3)))).containsExactly("0-1 x 2");
    }

    @Test
    void aChangeOfRightsEndsTheWait() throws Exception {
        send(client, request("one", 0));
        SharePartitionId partition = new SharePartitionId("group", id, 0);
        Waits.until("the fetch waits", () -> shares.states.state(partition).startOffset() == 0);
        shares.sessions().onAccessChanged();
        assertThat(acquired(broker.receive(client, ApiKeys.SHARE_FETCH, VERSION))).isEmpty();
    }

    @Test
    void aSessionCannotCollectPartitionsThatDoNotExist() throws Exception {
        int half = ShareFetchApi.MAX_UNKNOWN_PARTITIONS / 2 + 1;
        List<Errors> errors = new ArrayList<>();
        for (int epoch = 0; epoch < 3; epoch++) {
            FetchTopic unknown = new FetchTopic().setTopicId(new Uuid(5, epoch));
            for (int i = 0; i < half; i++)
                unknown.partitions().add(new FetchPartition().setPartitionIndex(i));
            ShareFetchRequestData request = request("one", epoch).setMaxWaitMs(0);
            request.topics().add(unknown);
            errors.add(error(fetch(request)));
        }
        assertThat(errors).containsExactly(Errors.NONE, Errors.SHARE_SESSION_LIMIT_REACHED,
                Errors.SHARE_SESSION_NOT_FOUND);
    }

    @Test
    void sessionsAreRefusedWithoutTheFeature() throws Exception {
        produce(1);
        fetch(request("one", 0));
        broker.setShareVersion(0);
        assertThat(error(fetch(request("one", 1).setMaxWaitMs(0)))).isEqualTo(Errors.UNSUPPORTED_VERSION);
        ShareAcknowledgeResponseData acknowledged = broker.sendAndReceive(ApiKeys.SHARE_ACKNOWLEDGE, VERSION,
                new ShareAcknowledgeRequestData().setGroupId("group").setMemberId("one")
                        .setShareSessionEpoch(1));
        assertThat(acknowledged.errorCode()).isEqualTo(Errors.UNSUPPORTED_VERSION.code());
    }

    @Test
    void aStuckBrokerRefusesThePartitionsThatItHasLost() throws Exception {
        broker.reassign(id, List.of(TestBroker.OTHER, TestBroker.SELF));
        broker.blockShard();
        try (RawClient late = broker.connect()) {
            late.send(broker.frame(ApiKeys.SHARE_FETCH, VERSION, request("m", 0)));
            ShareFetchResponseData fetched = broker.receive(late, ApiKeys.SHARE_FETCH, VERSION);
            assertThat(fetched.responses().iterator().next().partitions().getFirst().errorCode())
                    .isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER.code());
        }
    }
}
