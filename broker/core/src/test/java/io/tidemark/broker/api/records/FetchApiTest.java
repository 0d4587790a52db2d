package io.tidemark.broker.api.records;

import static io.tidemark.broker.api.TestRequests.BY_ID_VERSION;
import static io.tidemark.broker.api.TestRequests.T0;
import static io.tidemark.broker.api.TestRequests.records;
import static io.tidemark.broker.api.TestRequests.write;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.api.TestBroker;
import io.tidemark.broker.api.TestRequests;
import io.tidemark.broker.fetch.PipelineFields;
import io.tidemark.broker.net.RawClient;
import io.tidemark.broker.net.Waits;
import io.tidemark.common.budget.MemoryBudget;
import io.tidemark.common.budget.StateKind;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchRequestData.ForgottenTopic;
import org.apache.kafka.common.message.FetchRequestData.ReplicaState;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.common.requests.FetchRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests fetches over real connections, from real logs. */
class FetchApiTest {
    private static final short LATEST = 18;
    private static final short BY_NAME = 12;
    private static final int SINGLE = -1;
    private static final int FIRST = 0;

    /** Longer than any test, so no fetch is completed by its timeout. */
    private static final int NO_TIMEOUT_MS = 600_000;

    @TempDir
    private Path root;

    private TestBroker broker;
    private RawClient client;
    private Uuid id;

    @BeforeEach
    void begin() throws Exception {
        broker = new TestBroker(root);
        id = broker.topic("t", 2);
        client = broker.connect();
    }

    @AfterEach
    void end() throws Exception {
        client.close();
        broker.close();
    }

    private static FetchPartition at(int partition, long offset) {
        return new FetchPartition().setPartition(partition).setFetchOffset(offset)
                .setPartitionMaxBytes(1 << 20);
    }

    private FetchRequestData request(int sessionId, int epoch, FetchPartition... partitions) {
        FetchRequestData request = new FetchRequestData().setMaxWaitMs(0).setMinBytes(1).setMaxBytes(1 << 20)
                .setSessionId(sessionId).setSessionEpoch(epoch);
        if (partitions.length > 0)
            request.topics().add(new FetchTopic().setTopic("t").setTopicId(id)
                    .setPartitions(List.of(partitions)));
        return request;
    }

    private void send(int version, FetchRequestData request) throws IOException {
        client.send(broker.frame(ApiKeys.FETCH, version, request));
    }

    private FetchResponseData receive() throws IOException {
        return broker.receive(client, ApiKeys.FETCH, LATEST);
    }

    private FetchResponseData fetch(FetchRequestData request) throws IOException {
        send(LATEST, request);
        return receive();
    }

    private FetchResponseData fetchByName(FetchRequestData request) throws IOException {
        request.topics().forEach(topic -> topic.setTopicId(Uuid.ZERO_UUID));
        send(BY_NAME, request);
        return broker.receive(client, ApiKeys.FETCH, BY_NAME);
    }

    private static List<PartitionData> partitions(FetchResponseData response) {
        List<PartitionData> all = new ArrayList<>();
        response.responses().forEach(topic -> all.addAll(topic.partitions()));
        return all;
    }

    private static PartitionData only(FetchResponseData response) {
        assertThat(partitions(response)).hasSize(1);
        return partitions(response).getFirst();
    }

    private static int bytes(PartitionData partition) {
        return partition.records().sizeInBytes();
    }

    private void writeTo(int partition) throws Exception {
        assertThat(write(broker, BY_ID_VERSION, "t", id, partition, records(T0)).errorCode()).isZero();
    }

    @Test
    void recordsAreFetchedByTopicNameAndId() throws Exception {
        writeTo(0);
        PartitionData byId = only(fetch(request(0, SINGLE, at(0, 0))));
        assertThat(bytes(byId)).isPositive();
        assertThat(byId.highWatermark()).isEqualTo(1);
        send(BY_NAME, request(0, SINGLE, at(0, 0)));
        FetchResponseData byName = broker.receive(client, ApiKeys.FETCH, BY_NAME);
        assertThat(bytes(only(byName))).isEqualTo(bytes(byId));
    }

    @Test
    void anotherBrokerGetsTheStartOfTheLogWithAnOffsetThatIsNotInIt() throws Exception {
        writeTo(0);
        FetchRequestData request = request(0, SINGLE, at(0, 7));
        assertThat(only(fetch(request)).logStartOffset()).isEqualTo(-1);
        request.replicaState().setReplicaId(FetchRequest.DEBUGGING_CONSUMER_ID);
        PartitionData answer = only(fetch(request));
        assertThat(Errors.forCode(answer.errorCode())).isEqualTo(Errors.OFFSET_OUT_OF_RANGE);
        assertThat(answer.logStartOffset()).isZero();
    }

    @Test
    void sessionReturnsOnlyChangedPartitions() throws Exception {
        writeTo(0);
        FetchResponseData first = fetch(request(0, FIRST, at(0, 0), at(1, 0)));
        assertThat(first.sessionId()).isPositive();
        assertThat(partitions(first)).hasSize(2);
        FetchResponseData again = fetch(request(first.sessionId(), 1, at(0, 1)));
        assertThat(partitions(again)).isEmpty();
        writeTo(1);
        PartitionData changed = only(fetch(request(first.sessionId(), 2)));
        assertThat(changed.partitionIndex()).isEqualTo(1);
        assertThat(bytes(changed)).isPositive();
    }

    @Test
    void forgottenPartitionIsNotReturned() throws Exception {
        FetchResponseData first = fetch(request(0, FIRST, at(0, 0), at(1, 0)));
        FetchRequestData forgetting = request(first.sessionId(), 1);
        forgetting.forgottenTopicsData().add(new ForgottenTopic().setTopicId(id).setPartitions(List.of(1)));
        assertThat(partitions(fetch(forgetting))).isEmpty();
        writeTo(0);
        writeTo(1);
        assertThat(only(fetch(request(first.sessionId(), 2))).partitionIndex()).isZero();
    }

    @Test
    void sessionIsBoundToConnectionEpochAndTopicNaming() throws Exception {
        int session = fetch(request(0, FIRST, at(0, 0))).sessionId();
        assertThat(error(fetch(request(session, 5)))).isEqualTo(Errors.INVALID_FETCH_SESSION_EPOCH);
        assertThat(error(fetch(request(session + 1, 1)))).isEqualTo(Errors.FETCH_SESSION_ID_NOT_FOUND);
        send(BY_NAME, request(session, 1, at(0, 0)));
        FetchResponseData byName = broker.receive(client, ApiKeys.FETCH, BY_NAME);
        assertThat(error(byName)).isEqualTo(Errors.FETCH_SESSION_TOPIC_ID_ERROR);
        FetchResponseData elsewhere = broker.sendAndReceive(ApiKeys.FETCH, LATEST, request(session, 1));
        assertThat(error(elsewhere)).isEqualTo(Errors.FETCH_SESSION_ID_NOT_FOUND);
        assertThat(error(fetch(request(session, 1)))).isEqualTo(Errors.NONE);
    }

    private static Errors error(FetchResponseData response) {
        return Errors.forCode(response.errorCode());
    }

    @Test
    void fetchIsServedWithoutSessionWhenAllSlotsAreTaken() throws Exception {
        int[] sessions = new int[TestBroker.FETCH_SLOTS];
        for (int i = 0; i < sessions.length; i++) {
            sessions[i] = fetch(request(0, FIRST, at(0, 0))).sessionId();
            assertThat(sessions[i]).isPositive();
        }
        writeTo(0);
        FetchResponseData without = fetch(request(0, FIRST, at(0, 0)));
        assertThat(without.sessionId()).isZero();
        assertThat(bytes(only(without))).isPositive();
        assertThat(fetch(request(sessions[0], FIRST, at(0, 0))).sessionId()).as("in the place of its old one")
                .isPositive();
    }

    @Test
    void fullMemoryBudgetServesNewConsumersWithoutSessionOrWait() throws Exception {
        int session = fetch(request(0, FIRST, at(0, 0))).sessionId();
        fillBudget();
        writeTo(0);

        assertThat(bytes(only(fetch(request(session, 1))))).as("of the existing session").isPositive();
        FetchResponseData without = fetch(request(0, FIRST, at(0, 0)));
        assertThat(without.sessionId()).isZero();
        assertThat(bytes(only(without))).isPositive();
        assertThat(bytes(only(fetch(request(0, FIRST, at(1, 0)).setMaxWaitMs(NO_TIMEOUT_MS))))).isZero();
    }

    @Test
    void fetchesBeyondTheMemoryBudgetPassTheirTurnOn() throws Exception {
        fillBudget();
        writeTo(0);

        for (int i = 0; i <= FetchApi.MAX_READS_OVER_BUDGET; i++)
            assertThat(bytes(only(fetch(request(0, FIRST, at(0, 0)).setMaxWaitMs(0))))).isPositive();
    }

    @Test
    void fullMemoryBudgetEndsAConsumersSessionThatGrows() throws Exception {
        int session = fetch(request(0, FIRST, at(0, 0))).sessionId();
        long filled = fillBudget();

        assertThat(error(fetch(request(session, 1, at(1, 0))))).isEqualTo(Errors.FETCH_SESSION_ID_NOT_FOUND);
        assertThat(broker.budget(StateKind.SESSIONS).usedBytes()).isEqualTo(filled);
    }

    @Test
    void fullMemoryBudgetStillGivesAFollowerItsSession() throws Exception {
        fillBudget();
        FetchRequestData request = request(0, FIRST, at(0, 0));
        request.replicaState().setReplicaId(TestBroker.OTHER);

        assertThat(fetch(request).sessionId()).isPositive();
    }

    @Test
    void aFollowerGetsASessionWhenConsumersHaveTakenAllSlots() throws Exception {
        for (int i = 0; i < TestBroker.FETCH_SLOTS; i++)
            assertThat(fetch(request(0, FIRST, at(0, 0))).sessionId()).isPositive();
        FetchRequestData request = request(0, FIRST, at(0, 0));
        request.replicaState().setReplicaId(TestBroker.OTHER);

        int session = fetch(request).sessionId();

        assertThat(session).isPositive();
        assertThat(fetch(request(session, FIRST, at(0, 0))).sessionId())
                .as("its end frees no consumer's slot").isZero();
    }

    @Test
    void endedSessionsReturnTheirMemory() throws Exception {
        MemoryBudget budget = broker.budget(StateKind.SESSIONS);
        int session = fetch(request(0, FIRST, at(0, 0), at(1, 0))).sessionId();
        long ofTwo = budget.usedBytes();
        FetchRequestData forgetting = request(session, 1);
        forgetting.forgottenTopicsData().add(new ForgottenTopic().setTopicId(id).setPartitions(List.of(1)));
        fetch(forgetting);
        fetch(request(0, SINGLE, at(0, 0), at(1, 0)));
        assertThat(budget.usedBytes()).isBetween(1L, ofTwo - 1);

        client.close();
        Waits.until("the session has ended", () -> budget.usedBytes() == 0);
    }

    /** Returns what it has added. */
    private long fillBudget() {
        MemoryBudget budget = broker.budget(StateKind.SESSIONS);
        budget.add(budget.limitBytes());
        return budget.limitBytes();
    }

    @Test
    void unreadableRecordsCloseOnlyTheirConnection() throws Exception {
        writeTo(0);
        send(LATEST, request(0, SINGLE, at(0, 0), at(1, 0)).setMinBytes(1_000).setMaxWaitMs(NO_TIMEOUT_MS));
        Waits.until("the fetch waits", () -> broker.budget(StateKind.SESSIONS).usedBytes() > 0);
        try (Stream<Path> files = Files.walk(root);
                FileChannel segment = FileChannel.open(
                        files.filter(each -> each.endsWith("t-0/00000000000000000000.log")).findAny()
                                .orElseThrow(),
                        StandardOpenOption.WRITE)) {
            segment.truncate(segment.size() - 1);
        }
        // Ends the wait in a task of the shard, where an exception halts a node.
        for (int i = 0; i < 20; i++)
            writeTo(1);

        assertThat(client.isClosed()).isTrue();
        writeTo(1);
    }

    @Test
    void nextRecordCompletesWaitingFetch() throws Exception {
        send(LATEST, request(0, SINGLE, at(0, 0)).setMaxWaitMs(NO_TIMEOUT_MS));
        writeTo(0);
        assertThat(bytes(only(receive()))).isPositive();
    }

    @Test
    void nextRequestCompletesWaitingFetch() throws Exception {
        send(LATEST, request(0, SINGLE, at(0, 0)).setMaxWaitMs(NO_TIMEOUT_MS));
        client.send(broker.frame(ApiKeys.API_VERSIONS, 0, new ApiVersionsRequestData()));
        assertThat(bytes(only(receive()))).isZero();
        assertThat(client.receive().remaining()).isPositive();
    }

    @Test
    void pipelinedFetchesOfOneSessionAreServedInOrder() throws Exception {
        writeTo(0);
        int session = fetch(request(0, FIRST, at(0, 0))).sessionId();
        send(LATEST, request(session, 1, at(0, 1)).setMaxWaitMs(NO_TIMEOUT_MS));
        send(LATEST, request(session, 2, at(0, 0)));
        writeTo(0);
        assertThat(bytes(only(receive()))).isPositive();
        assertThat(bytes(only(receive()))).isPositive();
    }

    @Test
    void closedConnectionReleasesItsSession() throws Exception {
        send(LATEST, request(0, FIRST, at(0, 0)).setMaxWaitMs(NO_TIMEOUT_MS));
        client.close();
        writeTo(0);
        client = broker.connect();
        for (int i = 0; i < TestBroker.FETCH_SLOTS; i++)
            assertThat(fetch(request(0, FIRST, at(1, 0))).sessionId()).isPositive();
    }

    @Test
    void missingTopicIsAnErrorUntilItIsCreated() throws Exception {
        FetchRequestData unknown = request(0, FIRST);
        unknown.topics().add(new FetchTopic().setTopicId(new Uuid(77, 2)).setPartitions(List.of(at(0, 0))));
        FetchResponseData first = fetch(unknown);
        assertThat(Errors.forCode(only(first).errorCode())).isEqualTo(Errors.UNKNOWN_TOPIC_ID);
        assertThat(Errors.forCode(only(fetch(request(first.sessionId(), 1))).errorCode()))
                .isEqualTo(Errors.UNKNOWN_TOPIC_ID);
        assertThat(broker.topic("later", 1)).isEqualTo(new Uuid(77, 2));
        assertThat(only(fetch(request(first.sessionId(), 2))).errorCode()).isZero();
    }

    @Test
    void topicNameInSessionResolvesToRecreatedTopic() throws Exception {
        writeTo(0);
        int session = fetchByName(request(0, FIRST, at(0, 0))).sessionId();
        broker.delete("t", id, 2);
        for (int epoch = 1; epoch <= 2; epoch++)
            assertThat(Errors.forCode(only(fetchByName(request(session, epoch))).errorCode()))
                    .isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        id = broker.topic("t", 2);
        writeTo(0);
        PartitionData recreated = only(fetchByName(request(session, 3)));
        assertThat(recreated.errorCode()).isZero();
        assertThat(bytes(recreated)).isPositive();
    }

    @Test
    void topicNameInSessionResolvesToRecreatedTopicAfterOneError() throws Exception {
        int session = fetchByName(request(0, FIRST, at(0, 0))).sessionId();
        broker.delete("t", id, 2);
        id = broker.topic("t", 2);
        writeTo(0);
        assertThat(Errors.forCode(only(fetchByName(request(session, 1))).errorCode()))
                .isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(only(fetchByName(request(session, 2))).errorCode()).isZero();
    }

    @Test
    void currentLeaderIsReturnedByAnotherBroker() throws Exception {
        broker.topicElsewhere("elsewhere");
        FetchRequestData request = request(0, SINGLE);
        request.topics().add(new FetchTopic().setTopicId(new Uuid(77, 2)).setPartitions(List.of(at(0, 0))));
        FetchResponseData response = fetch(request);
        assertThat(Errors.forCode(only(response).errorCode())).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(only(response).currentLeader().leaderId()).isEqualTo(TestBroker.OTHER);
        assertThat(response.nodeEndpoints()).extracting(FetchResponseData.NodeEndpoint::nodeId)
                .containsExactly(TestBroker.OTHER);
    }

    @Test
    void followerFetchAdvancesHighWatermark() throws Exception {
        id = broker.topicOn("r", TestBroker.SELF, TestBroker.OTHER);
        client.send(broker.frame(ApiKeys.PRODUCE, BY_ID_VERSION,
                TestRequests.produce(-1, TestRequests.to("r", id, TestRequests.part(0, records(T0))))));
        Waits.until("it is appended", () -> broker.endOf("r", 0) == 1);
        try (RawClient follower = broker.connect()) {
            follower.send(broker.frame(ApiKeys.FETCH, LATEST, asFollower(at(0, 1))));
            assertThat(client.receive().remaining()).as("the answer to the producer").isPositive();
        }
        PartitionData consumers = only(fetch(request(0, SINGLE, at(0, 0))));
        assertThat(consumers.highWatermark()).isEqualTo(1);
        assertThat(bytes(consumers)).isPositive();
    }

    @Test
    void pipelinedFetchEndsTheWaitOfTheOneBefore() throws Exception {
        id = broker.topicOn("r", TestBroker.SELF, TestBroker.OTHER);
        FetchResponseData opened = fetch(asFollower(at(0, 0)).setSessionEpoch(FIRST));
        for (int epoch = 1; epoch <= 2; epoch++) {
            FetchRequestData next = asFollower(at(0, 0)).setSessionId(opened.sessionId())
                    .setSessionEpoch(epoch).setMaxWaitMs(NO_TIMEOUT_MS);
            PipelineFields.setInFlight(next, epoch);
            send(LATEST, next);
        }
        assertThat(receive().sessionId()).isEqualTo(opened.sessionId());
    }

    @Test
    void theOfferOfRelease120ToPipelineIsAcceptedOnlyFromAFollower() throws Exception {
        id = broker.topicOn("r", TestBroker.SELF, TestBroker.OTHER);
        RawTaggedField offer = new RawTaggedField(10_000, new byte[0]);
        FetchRequestData ofFollower = asFollower(at(0, 0)).setSessionEpoch(FIRST);
        FetchRequestData ofConsumer = request(0, FIRST, at(0, 0));
        List.of(ofFollower, ofConsumer).forEach(request -> request.unknownTaggedFields().add(offer));

        assertThat(fetch(ofFollower).unknownTaggedFields()).containsExactly(offer);
        assertThat(fetch(ofConsumer).unknownTaggedFields()).isEmpty();
    }

    @Test
    void aConsumerGetsEachTopicOnceAndAFollowerTheOffsetOfEachPartition() throws Exception {
        Uuid other = broker.topic("u", 1);
        FetchRequestData request = request(0, SINGLE, at(0, 10));
        request.topics().add(new FetchTopic().setTopicId(other).setPartitions(List.of(at(0, 20))));
        request.topics().add(new FetchTopic().setTopicId(id).setPartitions(List.of(at(1, 11))));
        assertThat(fetch(request).responses()).extracting(topic -> topic.partitions().size())
                .containsExactlyInAnyOrder(2, 1);

        request.replicaState().setReplicaId(TestBroker.OTHER);
        PipelineFields.setInFlight(request, 1);
        // From the third on, a fetch is read into the objects of an earlier one.
        for (int round = 0; round < 3; round++) {
            FetchResponseData response = fetch(request);
            List<Long> asked = response.responses().stream().flatMap(topic -> topic.partitions().stream()
                    .map(each -> (topic.topicId().equals(id) ? 10L : 20L) + each.partitionIndex())).toList();
            assertThat(asked).containsExactlyInAnyOrder(10L, 20L, 11L);
            for (int place = 0; place < asked.size(); place++)
                assertThat(PipelineFields.offset(response, place)).isEqualTo(asked.get(place));
        }
    }

    private FetchRequestData asFollower(FetchPartition partition) {
        FetchRequestData request = new FetchRequestData().setMaxWaitMs(0).setMinBytes(1).setMaxBytes(1 << 20)
                .setReplicaState(new ReplicaState().setReplicaId(TestBroker.OTHER).setReplicaEpoch(20));
        request.topics().add(new FetchTopic().setTopicId(id).setPartitions(List.of(partition)));
        return request;
    }
}
