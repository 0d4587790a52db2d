package io.tidemark.broker.quota;

import static io.tidemark.broker.api.TestRequests.BY_ID_VERSION;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.api.TestBroker;
import io.tidemark.broker.api.TestRequests;
import io.tidemark.broker.net.RawClient;
import io.tidemark.common.quota.MeteredClients;
import io.tidemark.common.quota.QuotaKind;
import io.tidemark.common.system.SystemClock;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchRequestData.ReplicaState;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RequestQuotasTest {
    private static final short FETCH_VERSION = 18;
    private static final short METADATA_VERSION = 12;
    private static final int RECORD_BYTES = 20_000;
    private static final int NO_SESSION = -1;
    private static final int NEW_SESSION = 0;

    @TempDir
    private Path root;

    private TestBroker broker;
    private RawClient client;
    private Uuid id;

    @BeforeEach
    void begin() throws Exception {
        broker = new TestBroker(root);
        id = broker.topic("t", 1);
        client = broker.connect();
    }

    @AfterEach
    void end() throws Exception {
        client.close();
        broker.close();
    }

    private ProduceResponseData produce() throws IOException {
        MemoryRecords records = MemoryRecords.withRecords(Compression.NONE,
                new SimpleRecord(TestRequests.T0, new byte[1], new byte[RECORD_BYTES]));
        client.send(broker.frame(ApiKeys.PRODUCE, BY_ID_VERSION,
                TestRequests.produce(1, TestRequests.to("t", id, TestRequests.part(0, records)))));
        return broker.receive(client, ApiKeys.PRODUCE, BY_ID_VERSION);
    }

    private FetchResponseData fetch(int sessionId, int epoch, int replica) throws IOException {
        FetchRequestData request = new FetchRequestData().setMinBytes(1).setMaxBytes(1 << 20)
                .setSessionId(sessionId).setSessionEpoch(epoch)
                .setReplicaState(new ReplicaState().setReplicaId(replica));
        if (epoch <= 0)
            request.topics().add(new FetchTopic().setTopicId(id)
                    .setPartitions(List.of(new FetchPartition().setPartitionMaxBytes(1 << 20))));
        client.send(broker.frame(ApiKeys.FETCH, FETCH_VERSION, request));
        return broker.receive(client, ApiKeys.FETCH, FETCH_VERSION);
    }

    private static int recordBytes(FetchResponseData response) {
        return response.responses().stream().flatMap(topic -> topic.partitions().stream())
                .mapToInt(each -> each.records().sizeInBytes()).sum();
    }

    @Test
    void aProducerAboveItsQuotaIsAnsweredAtOnceAndThenDelayed() throws Exception {
        broker.limitClients(QuotaKind.PRODUCED_BYTES, RECORD_BYTES / 10.0);
        assertThat(produce().throttleTimeMs()).isBetween(1, 200);
        long beganNanos = SystemClock.INSTANCE.monotonicNanos();
        int delayMs = produce().throttleTimeMs();
        assertThat(delayMs).isGreaterThan(9_000);
        assertThat(TimeUnit.NANOSECONDS.toMillis(SystemClock.INSTANCE.monotonicNanos() - beganNanos))
                .isLessThan(delayMs);
        assertThat(broker.endOf("t", 0)).isEqualTo(2);
        List<MeteredClients> throttled = new ArrayList<>();
        broker.quotas.forEachThrottled((_, clients, _) -> throttled.add(clients));
        assertThat(throttled).hasSize(1);
        assertThat(throttled.getFirst().user()).isEmpty();
    }

    /** The connection was muted for hours. */
    @Test
    void aRaisedQuotaForgivesTheDebtAndEndsTheMute() throws Exception {
        broker.limitClients(QuotaKind.PRODUCED_BYTES, 1);
        assertThat(produce().throttleTimeMs()).isGreaterThan(3_600_000);

        broker.limitClients(QuotaKind.PRODUCED_BYTES, RECORD_BYTES);

        assertThat(produce().throttleTimeMs()).isZero();
    }

    @Test
    void aRaisedQuotaLetsAConsumerReadAtOnce() throws Exception {
        produce();
        broker.limitClients(QuotaKind.CONSUMED_BYTES, 1);
        assertThat(fetch(0, NO_SESSION, -1).throttleTimeMs()).isGreaterThan(3_600_000);

        broker.limitClients(QuotaKind.CONSUMED_BYTES, RECORD_BYTES / 5.0);

        assertThat(recordBytes(fetch(0, NO_SESSION, -1))).isGreaterThan(RECORD_BYTES);
    }

    @Test
    void aLoweredQuotaKeepsTheUsage() throws Exception {
        broker.limitClients(QuotaKind.PRODUCED_BYTES, RECORD_BYTES);
        assertThat(produce().throttleTimeMs()).isZero();

        broker.limitClients(QuotaKind.PRODUCED_BYTES, RECORD_BYTES / 8.0);

        assertThat(produce().throttleTimeMs()).isPositive();
    }

    @Test
    void aThrottledFetchReturnsNoRecordsButTheOffsets() throws Exception {
        produce();
        broker.limitClients(QuotaKind.CONSUMED_BYTES, RECORD_BYTES / 9.0);
        FetchResponseData first = fetch(0, NEW_SESSION, -1);
        assertThat(recordBytes(first)).isGreaterThan(RECORD_BYTES);
        assertThat(first.throttleTimeMs()).isZero();
        produce();
        FetchResponseData second = fetch(first.sessionId(), 1, -1);
        assertThat(second.throttleTimeMs()).isPositive();
        PartitionData partition = second.responses().getFirst().partitions().getFirst();
        assertThat(partition.records().sizeInBytes()).isZero();
        assertThat(partition.highWatermark()).isEqualTo(2);
    }

    @Test
    void aThrottledFetchWithoutASessionReturnsNoPartitions() throws Exception {
        produce();
        broker.limitClients(QuotaKind.CONSUMED_BYTES, RECORD_BYTES / 9.0);
        assertThat(recordBytes(fetch(0, NO_SESSION, -1))).isPositive();
        FetchResponseData throttled = fetch(0, NO_SESSION, -1);
        assertThat(throttled.throttleTimeMs()).isPositive();
        assertThat(throttled.responses()).isEmpty();
    }

    @Test
    void aFollowerIsNotLimited() throws Exception {
        produce();
        broker.limitClients(QuotaKind.CONSUMED_BYTES, 1);
        for (int i = 0; i < 3; i++) {
            FetchResponseData response = fetch(0, NO_SESSION, TestBroker.OTHER);
            assertThat(response.throttleTimeMs()).isZero();
            assertThat(response.responses()).hasSize(1);
        }
    }

    @Test
    void requestTimeIsLimitedToADelayOfOneWindow() throws Exception {
        broker.limitClients(QuotaKind.REQUEST_TIME, 0.000_01);
        client.send(broker.frame(ApiKeys.METADATA, METADATA_VERSION, new MetadataRequestData()));
        MetadataResponseData response = broker.receive(client, ApiKeys.METADATA, METADATA_VERSION);
        assertThat(response.throttleTimeMs()).isEqualTo(1_000);
    }

    @Test
    void aClientThatPosesAsABrokerIsLimited() throws Exception {
        broker.areClientsBrokers = false;
        broker.limitClients(QuotaKind.REQUEST_TIME, 0.000_01);
        short version = ApiKeys.LIST_OFFSETS.latestVersion();
        client.send(broker.frame(ApiKeys.LIST_OFFSETS, version,
                new ListOffsetsRequestData().setReplicaId(TestBroker.OTHER)));
        ListOffsetsResponseData response = broker.receive(client, ApiKeys.LIST_OFFSETS, version);
        assertThat(response.throttleTimeMs()).isEqualTo(1_000);
    }
}
