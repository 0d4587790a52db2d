package io.tidemark.broker.share.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.api.TestBroker;
import io.tidemark.broker.share.state.EpochField;
import io.tidemark.broker.share.state.RequestOrder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.DeleteShareGroupStateRequestData;
import org.apache.kafka.common.message.DeleteShareGroupStateRequestData.DeleteStateData;
import org.apache.kafka.common.message.DeleteShareGroupStateResponseData;
import org.apache.kafka.common.message.InitializeShareGroupStateRequestData;
import org.apache.kafka.common.message.InitializeShareGroupStateRequestData.InitializeStateData;
import org.apache.kafka.common.message.InitializeShareGroupStateResponseData;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData.ReadStateData;
import org.apache.kafka.common.message.ReadShareGroupStateResponseData;
import org.apache.kafka.common.message.ReadShareGroupStateResponseData.PartitionResult;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryRequestData.ReadStateSummaryData;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryResponseData;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData.StateBatch;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData.WriteStateData;
import org.apache.kafka.common.message.WriteShareGroupStateResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The expected responses are those of Kafka 4.4.0, where the comment at a test names no other reason. */
class ShareStateApisTest {
    private static final String GROUP = "crew";
    private static final int PARTITIONS = 3;
    private static final Uuid UNKNOWN = new Uuid(9, 9);

    private final TestShares shares = new TestShares();
    private TestBroker broker;
    private Uuid topic;

    @BeforeEach
    void start(@TempDir Path root) throws Exception {
        broker = new TestBroker(root, shares);
        topic = broker.topic("orders", PARTITIONS);
        broker.topic(Topic.SHARE_GROUP_STATE_TOPIC_NAME, 2);
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    private Errors initialize(Uuid of, int partition, int stateEpoch, long start) throws IOException {
        InitializeShareGroupStateResponseData response = broker.sendAndReceive(
                ApiKeys.INITIALIZE_SHARE_GROUP_STATE, ApiKeys.INITIALIZE_SHARE_GROUP_STATE.latestVersion(),
                new InitializeShareGroupStateRequestData().setGroupId(GROUP)
                        .setTopics(List.of(new InitializeStateData().setTopicId(of).setPartitions(
                                List.of(new InitializeShareGroupStateRequestData.PartitionData()
                                        .setPartition(partition).setStateEpoch(stateEpoch)
                                        .setStartOffset(start))))));
        return Errors.forCode(response.results().getFirst().partitions().getFirst().errorCode());
    }

    private PartitionResult read(int partition, int leaderEpoch) throws IOException {
        return read(List.of(partition), leaderEpoch).getFirst();
    }

    private List<PartitionResult> read(List<Integer> partitions, int leaderEpoch) throws IOException {
        ReadShareGroupStateResponseData response = broker.sendAndReceive(ApiKeys.READ_SHARE_GROUP_STATE,
                ApiKeys.READ_SHARE_GROUP_STATE.latestVersion(),
                new ReadShareGroupStateRequestData().setGroupId(GROUP)
                        .setTopics(List.of(new ReadStateData().setTopicId(topic)
                                .setPartitions(partitions.stream()
                                        .map(each -> new ReadShareGroupStateRequestData.PartitionData()
                                                .setPartition(each).setLeaderEpoch(leaderEpoch))
                                        .toList()))));
        return response.results().getFirst().partitions();
    }

    private static WriteShareGroupStateRequestData writing(Uuid of, int stateEpoch, int leaderEpoch,
            long start,
            StateBatch... batches) {
        return new WriteShareGroupStateRequestData().setGroupId(GROUP)
                .setTopics(List.of(new WriteStateData().setTopicId(of)
                        .setPartitions(List.of(new WriteShareGroupStateRequestData.PartitionData()
                                .setPartition(0).setStateEpoch(stateEpoch).setLeaderEpoch(leaderEpoch)
                                .setStartOffset(start).setDeliveryCompleteCount(2)
                                .setStateBatches(List.of(batches))))));
    }

    private Errors write(WriteShareGroupStateRequestData request, @Nullable RequestOrder order)
            throws IOException {
        if (order != null)
            order.addTo(request);
        WriteShareGroupStateResponseData response = broker.sendAndReceive(ApiKeys.WRITE_SHARE_GROUP_STATE,
                ApiKeys.WRITE_SHARE_GROUP_STATE.latestVersion(), request);
        return Errors.forCode(response.results().getFirst().partitions().getFirst().errorCode());
    }

    private Errors write(int stateEpoch, int leaderEpoch, long start, StateBatch... batches)
            throws IOException {
        return write(writing(topic, stateEpoch, leaderEpoch, start, batches), null);
    }

    private static StateBatch batch(long first, long last, int state, int count) {
        return new StateBatch().setFirstOffset(first).setLastOffset(last).setDeliveryState((byte) state)
                .setDeliveryCount((short) count);
    }

    private Errors delete(Uuid of, int partition) throws IOException {
        DeleteShareGroupStateResponseData response = broker.sendAndReceive(ApiKeys.DELETE_SHARE_GROUP_STATE,
                ApiKeys.DELETE_SHARE_GROUP_STATE.latestVersion(),
                new DeleteShareGroupStateRequestData().setGroupId(GROUP)
                        .setTopics(List.of(new DeleteStateData().setTopicId(of).setPartitions(List.of(
                                new DeleteShareGroupStateRequestData.PartitionData()
                                        .setPartition(partition))))));
        return Errors.forCode(response.results().getFirst().partitions().getFirst().errorCode());
    }

    private ReadShareGroupStateSummaryResponseData.PartitionResult summary(int partition) throws IOException {
        ReadShareGroupStateSummaryResponseData response = broker.sendAndReceive(
                ApiKeys.READ_SHARE_GROUP_STATE_SUMMARY,
                ApiKeys.READ_SHARE_GROUP_STATE_SUMMARY.latestVersion(),
                new ReadShareGroupStateSummaryRequestData().setGroupId(GROUP).setTopics(List.of(
                        new ReadStateSummaryData().setTopicId(topic).setPartitions(List.of(
                                new ReadShareGroupStateSummaryRequestData.PartitionData()
                                        .setPartition(partition))))));
        return response.results().getFirst().partitions().getFirst();
    }

    @Test
    void aStateIsStoredReadAndDeleted() throws IOException {
        assertThat(initialize(topic, 0, 3, 10)).isEqualTo(Errors.NONE);
        assertThat(read(0, 5)).isEqualTo(new PartitionResult().setStateEpoch(3).setStartOffset(10));
        assertThat(write(3, 5, 11, batch(10, 12, 2, 1), batch(13, 13, 0, 2))).isEqualTo(Errors.NONE);
        assertThat(read(0, 6)).isEqualTo(EpochField.WRITER.add(5, new PartitionResult()).setStateEpoch(3)
                .setStartOffset(11)
                .setStateBatches(List.of(
                        new ReadShareGroupStateResponseData.StateBatch().setFirstOffset(11).setLastOffset(12)
                                .setDeliveryState((byte) 2).setDeliveryCount((short) 1),
                        new ReadShareGroupStateResponseData.StateBatch().setFirstOffset(13).setLastOffset(13)
                                .setDeliveryState((byte) 0).setDeliveryCount((short) 2))));
        assertThat(summary(0)).isEqualTo(new ReadShareGroupStateSummaryResponseData.PartitionResult()
                .setStateEpoch(3).setLeaderEpoch(6).setStartOffset(11).setDeliveryCompleteCount(2));

        assertThat(write(3, 5, 11)).isEqualTo(Errors.FENCED_LEADER_EPOCH);
        assertThat(write(2, 6, 11)).isEqualTo(Errors.FENCED_STATE_EPOCH);
        assertThat(initialize(topic, 0, 2, 0)).isEqualTo(Errors.FENCED_STATE_EPOCH);
        assertThat(delete(topic, 0)).isEqualTo(Errors.NONE);
        assertThat(read(0, 6).errorCode()).isEqualTo(Errors.INVALID_REQUEST.code());
        assertThat(summary(0)).isEqualTo(new ReadShareGroupStateSummaryResponseData.PartitionResult()
                .setStartOffset(-1).setDeliveryCompleteCount(-1));
    }

    @Test
    void whatDoesNotExistIsRefused() throws IOException {
        assertThat(List.of(initialize(UNKNOWN, 0, 1, 0), initialize(topic, PARTITIONS, 1, 0),
                delete(UNKNOWN, 0), delete(topic, PARTITIONS)))
                .containsOnly(Errors.UNKNOWN_TOPIC_OR_PARTITION);
        assertThat(delete(topic, 0)).isEqualTo(Errors.NONE);
        assertThat(write(writing(UNKNOWN, 0, 0, 0), null)).isEqualTo(Errors.INVALID_REQUEST);
        InitializeShareGroupStateResponseData noGroup = broker.sendAndReceive(
                ApiKeys.INITIALIZE_SHARE_GROUP_STATE, ApiKeys.INITIALIZE_SHARE_GROUP_STATE.latestVersion(),
                new InitializeShareGroupStateRequestData()
                        .setTopics(List.of(new InitializeStateData().setTopicId(topic).setPartitions(
                                List.of(new InitializeShareGroupStateRequestData.PartitionData())))));
        assertThat(noGroup.results()).isEmpty();
    }

    /** Kafka stores some of these. */
    @Test
    void malformedValuesAreRefused() throws IOException {
        initialize(topic, 0, 1, 0);
        assertThat(
                List.of(initialize(topic, -1, 1, 0), initialize(topic, 0, -1, 0), initialize(topic, 0, 1, -2),
                        delete(topic, -1), write(-1, 0, 0), write(1, -1, 0), write(1, 0, -2),
                        write(1, 0, 0, batch(3, 2, 2, 1)), write(1, 0, 0, batch(-3, 2, 2, 1)),
                        write(1, 0, 0, batch(1, 2, 1, 1)), write(1, 0, 0, batch(1, 2, 9, 1)),
                        write(1, 0, 0, batch(1, 2, 2, -1)), write(1, 0, 0, batch(1, Long.MAX_VALUE, 2, 1))))
                .containsOnly(Errors.INVALID_REQUEST);
        assertThat(read(-1, 0).errorCode()).isEqualTo(Errors.INVALID_REQUEST.code());
        assertThat(read(0, -1).errorCode()).isEqualTo(Errors.INVALID_REQUEST.code());
        assertThat(summary(-1).errorCode()).isEqualTo(Errors.INVALID_REQUEST.code());
        assertThat(read(0, 0)).isEqualTo(new PartitionResult().setStateEpoch(1));
    }

    /** The order is a field of Tidemark. */
    @Test
    void aWriteThatItsSenderHasGivenUpIsRefused() throws IOException {
        initialize(topic, 0, 1, 0);
        RequestOrder first = new RequestOrder(TestBroker.OTHER, 20, 0, Map.of(0, 0, 1, 0));
        RequestOrder second = new RequestOrder(TestBroker.OTHER, 20, 1, Map.of(0, 0, 1, 0));
        assertThat(write(writing(topic, 1, 0, 1), first)).isEqualTo(Errors.NONE);
        assertThat(write(writing(topic, 1, 0, 2), second)).isEqualTo(Errors.NONE);
        assertThat(write(writing(topic, 1, 0, 3), first)).isEqualTo(Errors.NOT_COORDINATOR);
        assertThat(write(writing(topic, 1, 0, 3), second)).isEqualTo(Errors.NONE);

        RequestOrder beforeRestart = new RequestOrder(TestBroker.OTHER, 19, 7, Map.of(0, 0, 1, 0));
        RequestOrder ofOtherLeadership = new RequestOrder(TestBroker.OTHER, 20, 1, Map.of(0, 1, 1, 1));
        RequestOrder ofStranger = new RequestOrder(5, 20, 1, Map.of(0, 0, 1, 0));
        for (RequestOrder each : List.of(beforeRestart, ofOtherLeadership, ofStranger))
            assertThat(write(writing(topic, 1, 0, 4), each)).as("%s", each).isEqualTo(Errors.NOT_COORDINATOR);
        assertThat(read(0, 0).startOffset()).isEqualTo(3);
    }

    @Test
    void aResponseHasABoundedNumberOfBatches() throws IOException {
        initialize(topic, 0, 1, 0);
        StateBatch[] batches = new StateBatch[ReadShareGroupStateApi.MAX_BATCHES / 3 + 1];
        for (int i = 0; i < batches.length; i++)
            batches[i] = batch(2L * i, 2L * i, 2, 1);
        assertThat(write(1, 0, 0, batches)).isEqualTo(Errors.NONE);
        assertThat(read(List.of(0, 0, 0, 0), 0)).extracting(each -> Errors.forCode(each.errorCode()))
                .containsExactly(Errors.NONE, Errors.NONE, Errors.COORDINATOR_NOT_AVAILABLE,
                        Errors.COORDINATOR_NOT_AVAILABLE);
    }

    /** A nearly full budget has the deleted topics among these purged. */
    @Test
    void aTopicCountsAsStoredWhileItHasAState() throws Exception {
        assertThat(initialize(topic, 0, 1, 0)).isEqualTo(Errors.NONE);
        assertThat(storedTopics()).containsExactly(topic);
        assertThat(delete(topic, 0)).isEqualTo(Errors.NONE);
        assertThat(storedTopics()).isEmpty();
    }

    private List<Uuid> storedTopics() {
        CompletableFuture<List<Uuid>> found = new CompletableFuture<>();
        shares.coordinators().storedTopics(ids -> found.complete(ids.toList()));
        return found.join();
    }
}
