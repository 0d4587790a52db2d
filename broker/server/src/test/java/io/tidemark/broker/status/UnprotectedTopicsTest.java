package io.tidemark.broker.status;

import static io.tidemark.broker.api.TestRequests.BY_NAME_VERSION;
import static io.tidemark.broker.api.TestRequests.T0;
import static io.tidemark.broker.api.TestRequests.error;
import static io.tidemark.broker.api.TestRequests.part;
import static io.tidemark.broker.api.TestRequests.produce;
import static io.tidemark.broker.api.TestRequests.records;
import static io.tidemark.broker.api.TestRequests.to;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.access.OperationClient;
import io.tidemark.broker.api.TestBroker;
import io.tidemark.common.status.StatusParts;
import io.tidemark.common.status.UnprotectedTopic;
import io.tidemark.common.status.WritersPart;
import io.tidemark.common.system.SystemClock;
import io.tidemark.sim.SimulatedClock;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnprotectedTopicsTest {
    private TestBroker broker;
    private Uuid logs;

    @BeforeEach
    void start(@TempDir Path root) throws Exception {
        broker = new TestBroker(root, "min.acks=0");
        logs = broker.topicOn("logs", TestBroker.SELF, TestBroker.OTHER);
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    private Errors write(String topic, Uuid id, int acks) throws Exception {
        ProduceResponseData response = broker.sendAndReceive(ApiKeys.PRODUCE, BY_NAME_VERSION,
                produce(acks, to(topic, id, part(0, records(T0)))));
        return error(response.responses().iterator().next().partitionResponses().getFirst());
    }

    private List<String> listedAfterMs(long ms) throws Exception {
        SimulatedClock clock = new SimulatedClock();
        clock.advanceMs(SystemClock.INSTANCE.monotonicMs() + ms - clock.monotonicMs());
        CompletableFuture<StatusParts> status = new CompletableFuture<>();
        OperationClient.askAboutCluster(new UnprotectedTopics(broker.host, broker.images, clock),
                status::complete);
        return status.get(20, TimeUnit.SECONDS).get(WritersPart.class).getUnprotectedTopicsList().stream()
                .map(UnprotectedTopic::getTopic).toList();
    }

    @Test
    void aReplicatedTopicIsListedForAWhileAfterAWriteWithAcksOne() throws Exception {
        assertThat(write("single", broker.topic("single", 1), 1)).isEqualTo(Errors.NONE);
        assertThat(listedAfterMs(0)).isEmpty();
        assertThat(write("logs", logs, 1)).isEqualTo(Errors.NONE);
        assertThat(listedAfterMs(0)).containsExactly("logs");
        assertThat(listedAfterMs(UnprotectedTopics.RECENT_MS + 1)).isEmpty();
    }

    @Test
    void aWriteWithAllAcksDoesNotCount() throws Exception {
        Uuid orders = broker.topic("orders", 1);
        assertThat(write("orders", orders, -1)).isEqualTo(Errors.NONE);
        broker.reassign(orders, List.of(TestBroker.SELF, TestBroker.OTHER));
        assertThat(listedAfterMs(0)).isEmpty();
        assertThat(write("orders", orders, 1)).isEqualTo(Errors.NONE);
        assertThat(listedAfterMs(0)).containsExactly("orders");
    }

    @Test
    void aRefusedWriteDoesNotCount() throws Exception {
        broker.setOnTopic("logs", "max.message.bytes", "1");
        assertThat(write("logs", logs, 1)).isEqualTo(Errors.MESSAGE_TOO_LARGE);
        assertThat(listedAfterMs(0)).isEmpty();
    }

    @Test
    void eachSettingEndsTheListingWhetherItIsInheritedOrNot() throws Exception {
        write("logs", logs, 1);
        broker.setOnBrokers("min.acks", "all");
        assertThat(listedAfterMs(0)).isEmpty();
        broker.setOnTopic("logs", "min.acks", "1");
        assertThat(listedAfterMs(0)).containsExactly("logs");
        broker.setOnBrokers("leader.failover.delay.ms", "7000");
        assertThat(listedAfterMs(0)).isEmpty();
        broker.setOnTopic("logs", "leader.failover.delay.ms", "0");
        assertThat(listedAfterMs(0)).containsExactly("logs");
        broker.setOnTopic("logs", "min.acks", "-1");
        assertThat(listedAfterMs(0)).isEmpty();
    }

    @Test
    void aDeletedTopicIsForgottenEvenIfItsNameIsUsedAgain() throws Exception {
        write("logs", logs, 1);
        broker.delete("logs", logs, 1);
        broker.topicOn("logs", TestBroker.SELF, TestBroker.OTHER);
        assertThat(listedAfterMs(0)).isEmpty();
    }
}
