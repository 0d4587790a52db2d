package io.tidemark.broker.share.api;

import static io.tidemark.broker.api.TestRequests.BY_ID_VERSION;
import static io.tidemark.broker.api.TestRequests.T0;
import static io.tidemark.broker.api.TestRequests.records;
import static io.tidemark.broker.api.TestRequests.write;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.api.TestBroker;
import io.tidemark.broker.net.RawClient;
import io.tidemark.broker.share.DeliveryState;
import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.ShareState;
import io.tidemark.broker.share.StateBatch;
import io.tidemark.broker.share.StateUpdate;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.Uuid;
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
import org.junit.jupiter.api.io.TempDir;

/** A broker with a topic of two partitions, a share group that reads it from the start, and a connected consumer. */
abstract class ShareFetchFixture {
    static final int VERSION = 2;
    static final byte ACCEPT = 1;
    static final byte RELEASE = 2;

    /** Longer than any test, so no fetch is completed by its timeout. */
    static final int NO_TIMEOUT_MS = 600_000;
    static final int SHORT_WAIT_MS = 200;

    @TempDir
    Path root;

    final TestShares shares = new TestShares();
    TestBroker broker;
    RawClient client;
    Uuid id;

    @BeforeEach
    void begin() throws Exception {
        broker = new TestBroker(root, shares, settings());
        id = broker.topic("t", 2);
        client = broker.connect();
        broker.setShareVersion(2);
        broker.setOnGroup("group", "share.release.backoff.mode", "off");
        shares.states.initialize(new SharePartitionId("group", id, 0), 1, ShareState.UNDECIDED, _ -> {});
    }

    /** Returns further lines for the broker's file. */
    String settings() {
        return "";
    }

    @AfterEach
    void end() throws Exception {
        client.close();
        broker.close();
    }

    void produce(int count) throws Exception {
        for (int i = 0; i < count; i++)
            assertThat(write(broker, BY_ID_VERSION, "t", id, 0, records(T0, T0)).errorCode()).isZero();
    }

    ShareFetchRequestData request(String member, int epoch, AcknowledgementBatch... said) {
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

    static AcknowledgementBatch said(long first, long last, byte type) {
        return new AcknowledgementBatch().setFirstOffset(first).setLastOffset(last)
                .setAcknowledgeTypes(List.of(type));
    }

    void send(RawClient to, ShareFetchRequestData request) throws IOException {
        to.send(broker.frame(ApiKeys.SHARE_FETCH, VERSION, request));
    }

    ShareFetchResponseData fetch(ShareFetchRequestData request) throws IOException {
        send(client, request);
        return broker.receive(client, ApiKeys.SHARE_FETCH, VERSION);
    }

    /** Describes a response as "first-last x deliveries" for each range. */
    static List<String> acquired(ShareFetchResponseData response) {
        assertThat(Errors.forCode(response.errorCode())).isEqualTo(Errors.NONE);
        List<String> all = new ArrayList<>();
        response.responses()
                .forEach(topic -> topic.partitions().forEach(each -> each.acquiredRecords().forEach(
                        range -> all.add(range.firstOffset() + "-" + range.lastOffset() + " x "
                                + range.deliveryCount()))));
        return all;
    }

    static PartitionData only(ShareFetchResponseData response) {
        return response.responses().iterator().next().partitions().getFirst();
    }

    static Errors error(ShareFetchResponseData response) {
        return Errors.forCode(response.errorCode());
    }

    ShareFetchRequestData forgetting(String member, int epoch) {
        return request(member, epoch).setMaxWaitMs(0)
                .setForgottenTopicsData(
                        List.of(new ForgottenTopic().setTopicId(id).setPartitions(List.of(0))));
    }

    /** Begins a session with both partitions, each with one batch that was delivered so often, and takes nothing. */
    void beginWithTwoPartitions(int... deliveries) throws Exception {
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
}
