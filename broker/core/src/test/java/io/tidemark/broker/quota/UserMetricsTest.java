package io.tidemark.broker.quota;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.api.TestBroker;
import io.tidemark.broker.api.TestRequests;
import io.tidemark.broker.net.RawClient;
import io.tidemark.broker.net.Waits;
import io.tidemark.common.quota.QuotaKind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchRequestData.ReplicaState;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UserMetricsTest {
    private static final short PRODUCE_VERSION = 13;
    private static final short FETCH_VERSION = 18;
    private static final int RECORD_BYTES = 20_000;
    private static final String ON_LOOPBACK = "metrics.listener=127.0.0.1:9404";

    @TempDir
    private Path root;

    private static void produce(TestBroker broker, RawClient client, Uuid id) throws IOException {
        MemoryRecords records = MemoryRecords.withRecords(Compression.NONE,
                new SimpleRecord(TestRequests.T0, new byte[1], new byte[RECORD_BYTES]));
        client.send(broker.frame(ApiKeys.PRODUCE, PRODUCE_VERSION,
                TestRequests.produce(1, TestRequests.to("t", id, TestRequests.part(0, records)))));
        broker.receive(client, ApiKeys.PRODUCE, PRODUCE_VERSION);
    }

    private static void fetch(TestBroker broker, RawClient client, Uuid id, int replica) throws IOException {
        FetchRequestData request = new FetchRequestData().setMinBytes(1).setMaxBytes(1 << 20)
                .setReplicaState(new ReplicaState().setReplicaId(replica));
        request.topics().add(new FetchTopic().setTopicId(id)
                .setPartitions(List.of(new FetchPartition().setPartitionMaxBytes(1 << 20))));
        client.send(broker.frame(ApiKeys.FETCH, FETCH_VERSION, request));
        broker.receive(client, ApiKeys.FETCH, FETCH_VERSION);
    }

    private static double valueOf(TestBroker broker, String family) {
        String series = "tidemark_user_" + family + "_total{user=\"User:ANONYMOUS\"} ";
        return broker.usage().lines().filter(each -> each.startsWith(series))
                .mapToDouble(each -> Double.parseDouble(each.substring(series.length()))).sum();
    }

    @Test
    void theBytesOfAClientCountWithoutAQuotaAndThoseOfAFollowerDoNot() throws Exception {
        try (TestBroker broker = new TestBroker(root, ON_LOOPBACK);
                RawClient client = broker.connect();
                RawClient follower = broker.connect()) {
            Uuid id = broker.topic("t", 1);
            produce(broker, client, id);
            fetch(broker, client, id, -1);
            double consumed = valueOf(broker, "consumed_bytes");
            fetch(broker, follower, id, TestBroker.OTHER);

            assertThat(valueOf(broker, "produced_bytes")).isBetween(RECORD_BYTES * 1.0, RECORD_BYTES * 1.1);
            assertThat(valueOf(broker, "consumed_bytes")).isBetween(RECORD_BYTES * 1.0, RECORD_BYTES * 1.1)
                    .isEqualTo(consumed);
            assertThat(valueOf(broker, "throttled_seconds")).isZero();
        }
    }

    /** The HTTP routes close a connection as soon as it is muted. */
    @Test
    void aDelayGoesOnCountingAfterItsConnectionHasClosed() throws Exception {
        try (TestBroker broker = new TestBroker(root, ON_LOOPBACK)) {
            broker.limitClients(QuotaKind.PRODUCED_BYTES, 1);
            try (RawClient client = broker.connect()) {
                produce(broker, client, broker.topic("t", 1));
            }
            double atClose = valueOf(broker, "throttled_seconds");

            Waits.until("the time grows", () -> valueOf(broker, "throttled_seconds") > atClose + 0.1);
        }
    }

    @ParameterizedTest
    @CsvSource({"localhost:9404,,true", "[::1]:9404,,true", "0.0.0.0:9404,,false",
        "127.0.0.1.example.com:9404,,false", "0.0.0.0:9404,metrics.max.users=1,true",
        "127.0.0.1:9404,metrics.max.users=0,false"})
    void otherMachinesLearnTheNamesOnlyByChoice(String address, @Nullable String setting, boolean isNamed)
            throws Exception {
        try (TestBroker broker = new TestBroker(root, "metrics.listener=" + address,
                setting == null ? "" : setting); RawClient client = broker.connect()) {
            produce(broker, client, broker.topic("t", 1));

            assertThat(broker.usage().contains("ANONYMOUS")).isEqualTo(isNamed);
        }
    }
}
