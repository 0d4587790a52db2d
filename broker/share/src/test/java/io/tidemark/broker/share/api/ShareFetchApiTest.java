package io.tidemark.broker.share.api;

import static io.tidemark.broker.api.TestRequests.BY_ID_VERSION;
import static io.tidemark.broker.api.TestRequests.T0;
import static io.tidemark.broker.api.TestRequests.records;
import static io.tidemark.broker.api.TestRequests.write;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.net.OpenPaths;
import io.tidemark.broker.net.RawClient;
import io.tidemark.broker.net.Waits;
import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.common.budget.StateKind;
import java.io.IOException;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgePartition;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgeTopic;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData.FetchPartition;
import org.apache.kafka.common.message.ShareFetchRequestData.FetchTopic;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Tests share consumers over real connections, with records from real logs. */
class ShareFetchApiTest extends ShareFetchFixture {
    @Test
    void aResetByAnEndlessDurationStartsAtTheFirstRecord() throws Exception {
        broker.setOnGroup("group", "share.auto.offset.reset",
                "by_duration:" + ChronoUnit.FOREVER.getDuration());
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
}
