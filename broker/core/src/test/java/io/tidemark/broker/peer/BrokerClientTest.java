package io.tidemark.broker.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.api.TestBroker;
import io.tidemark.broker.net.frame.SocketBuffers;
import io.tidemark.broker.net.link.BrokerConnector;
import io.tidemark.broker.net.link.LinkSecurity;
import io.tidemark.broker.peer.BrokerClient.WriteOutcome;
import io.tidemark.common.metadata.record.Listener;
import io.tidemark.common.peer.PeerNetwork;
import io.tidemark.common.system.ShardGroup;
import io.tidemark.common.system.SystemClock;
import io.tidemark.sim.FailingFaultHandler;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Writes to a real broker, over a real connection that can lose responses. */
class BrokerClientTest {
    private final ShardGroup shards = ShardGroup.start(1, new FailingFaultHandler());
    private final AtomicInteger responsesToLose = new AtomicInteger();
    private final ProducerSession producer = new ProducerSession(null, 7, (short) 0);

    @TempDir
    private Path root;

    private TestBroker leader;
    private BrokerClient client;

    @BeforeEach
    void start() throws Exception {
        leader = new TestBroker(root);
        BrokerCalls calls = new BrokerCalls(shards.shard(0),
                _ -> Optional.of(Listener.newBuilder().setHost("127.0.0.1").setPort(leader.port()).build()),
                BrokerConnector.of(shards.shard(0), Runnable::run,
                        LinkSecurity.none(new PeerNetwork(SystemClock.INSTANCE)), SocketBuffers.AUTOMATIC,
                        () -> ""));
        client = new BrokerClient(shards.shard(0), SystemClock.INSTANCE, leader.images,
                (broker, version, request, timeoutMs, callback) -> calls.send(broker, version, request,
                        timeoutMs,
                        response -> callback.accept(responsesToLose.getAndDecrement() > 0 ? null : response)),
                10_000);
    }

    @AfterEach
    void stop() throws InterruptedException {
        leader.close();
        shards.close(1_000);
    }

    private TopicIdPartition topic(Map<String, String> config) throws InterruptedException {
        return new TopicIdPartition(leader.topic("t", 1, config), 0, "t");
    }

    private WriteOutcome outcomeOf(Consumer<Consumer<WriteOutcome>> write) throws Exception {
        CompletableFuture<WriteOutcome> result = new CompletableFuture<>();
        shards.shard(0).execute(() -> write.accept(result::complete));
        return result.get(20, TimeUnit.SECONDS);
    }

    private WriteOutcome writeOnce(TopicIdPartition to, SimpleRecord... records) throws Exception {
        return outcomeOf(
                done -> client.write(to, MemoryRecords.withRecords(Compression.NONE, records), done));
    }

    private WriteOutcome writeIdempotently(TopicIdPartition to, boolean retries, SimpleRecord... records)
            throws Exception {
        return outcomeOf(done -> client.write(to, producer, List.of(records), (_, _) -> retries, done));
    }

    private static SimpleRecord keyless() {
        return new SimpleRecord(SystemClock.INSTANCE.wallMs(), new byte[0]);
    }

    @Test
    void aBatchReachesItsLeader() throws Exception {
        assertThat(writeOnce(topic(Map.of()), keyless(), keyless()).error()).isEqualTo(Errors.NONE);
        assertThat(leader.endOf("t", 0)).isEqualTo(2);
    }

    @Test
    void theReasonOfARefusalIsKnown() throws Exception {
        WriteOutcome outcome = writeOnce(topic(Map.of("cleanup.policy", "compact")), keyless());
        assertThat(outcome.error()).isEqualTo(Errors.INVALID_RECORD);
        assertThat(outcome.isRefused()).isTrue();
        assertThat(outcome.refusals())
                .isEqualTo(Map.of(0, "A compacted topic does not accept records without a key."));
    }

    @Test
    void aBatchWithoutALeaderIsNotInDoubt() throws Exception {
        WriteOutcome outcome = writeOnce(new TopicIdPartition(Uuid.ONE_UUID, 0, "missing"), keyless());
        assertThat(outcome.error()).isEqualTo(Errors.LEADER_NOT_AVAILABLE);
        assertThat(outcome.isRefused()).isTrue();
    }

    @Test
    void aBatchForALogThatIsNotOpenYetIsNotInDoubt() throws Exception {
        leader.blockIo();
        TopicIdPartition to = new TopicIdPartition(leader.topicWithoutLog("t", TestBroker.SELF), 0, "t");
        WriteOutcome outcome = writeIdempotently(to, false, keyless());
        leader.unblockIo();
        assertThat(outcome.error()).isEqualTo(Errors.NOT_LEADER_OR_FOLLOWER);
        assertThat(outcome.isRefused()).isTrue();
    }

    @Test
    void aBatchWithoutAProducerIsNotSentAgain() throws Exception {
        responsesToLose.set(1);
        WriteOutcome outcome = writeOnce(topic(Map.of()), keyless());
        assertThat(outcome.error()).isEqualTo(Errors.NETWORK_EXCEPTION);
        assertThat(outcome.isRefused()).isFalse();
        assertThat(leader.endOf("t", 0)).isOne();
    }

    @Test
    void idempotentBatchesAreStoredOnceAlthoughResponsesAreLost() throws Exception {
        TopicIdPartition to = topic(Map.of());
        for (int offset = 0; offset < 6; offset += 2) {
            responsesToLose.set(2);
            assertThat(writeIdempotently(to, true, keyless(), keyless()).baseOffset()).isEqualTo(offset);
        }
        assertThat(leader.endOf("t", 0)).isEqualTo(6);
    }

    @Test
    void theSequenceOfARefusedBatchIsUsedAgain() throws Exception {
        TopicIdPartition to = topic(Map.of("cleanup.policy", "compact"));
        SimpleRecord keyed = new SimpleRecord(SystemClock.INSTANCE.wallMs(), new byte[1], new byte[0]);
        assertThat(writeIdempotently(to, true, keyed).baseOffset()).isZero();
        assertThat(writeIdempotently(to, true, keyless()).isRefused()).isTrue();
        assertThat(writeIdempotently(to, true, keyed).baseOffset()).isOne();
    }

    @Test
    void noBatchFollowsOneInDoubtSinceItWouldPassForItsDuplicate() throws Exception {
        TopicIdPartition to = topic(Map.of());
        responsesToLose.set(1);
        assertThat(writeIdempotently(to, false, keyless()).isRefused()).isFalse();
        WriteOutcome next = writeIdempotently(to, true, keyless());
        assertThat(next.error()).isEqualTo(Errors.OUT_OF_ORDER_SEQUENCE_NUMBER);
        assertThat(next.isRefused()).isTrue();
    }
}
