package io.tidemark.broker.api.records;

import static io.tidemark.broker.api.TestRequests.T0;
import static io.tidemark.broker.api.TestRequests.part;
import static io.tidemark.broker.api.TestRequests.produce;
import static io.tidemark.broker.api.TestRequests.records;
import static io.tidemark.broker.api.TestRequests.to;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.api.TestBroker;
import io.tidemark.broker.net.RawClient;
import io.tidemark.common.port.SystemClock;
import java.nio.file.Path;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OldProducersTest {
    @TempDir
    private Path root;

    @ParameterizedTest
    @CsvSource({"7, 1", "8, 0"})
    void onlyOldProducerKeepsALeaderWithoutALogWithAcksOne(int version, int asyncTopics) throws Exception {
        try (TestBroker broker = new TestBroker(root); RawClient client = broker.connect()) {
            Uuid id = broker.topicOn("t", TestBroker.SELF, TestBroker.OTHER);
            broker.host.pendingOpenings().begin(new TopicPartition("t", 0));
            // The batch is refused on the shard, as it is without a log.
            client.send(broker.frame(ApiKeys.PRODUCE, version,
                    produce(1, to("t", id, part(0, records(Long.MAX_VALUE))))));
            client.receive();

            assertThat(broker.images.asyncTopics(SystemClock.INSTANCE.monotonicMs()).getIdsList())
                    .hasSize(asyncTopics);
        }
    }

    @ParameterizedTest
    @CsvSource({", 3, 1", ", 7, 1", "librdkafka, 7, 0", ", 8, 0"})
    void onlyOldProducerMakesItsTopicAsyncWithAcksAll(@Nullable String software, int version, int asyncTopics)
            throws Exception {
        try (TestBroker broker = new TestBroker(root); RawClient client = broker.connect()) {
            Uuid id = broker.topicOn("t", TestBroker.SELF, TestBroker.OTHER);
            if (software != null) {
                client.send(broker.frame(ApiKeys.API_VERSIONS, 3, new ApiVersionsRequestData()
                        .setClientSoftwareName(software).setClientSoftwareVersion("2.0.2")));
                client.receive();
            }
            client.send(broker.frame(ApiKeys.PRODUCE, version,
                    produce(-1, to("t", id, part(0, records(T0)))).setTimeoutMs(100)));
            client.receive();

            assertThat(broker.images.asyncTopics(SystemClock.INSTANCE.monotonicMs()).getIdsList())
                    .hasSize(asyncTopics);
        }
    }
}
