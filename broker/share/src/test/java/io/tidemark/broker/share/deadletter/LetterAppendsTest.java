package io.tidemark.broker.share.deadletter;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.api.TestBroker;
import io.tidemark.broker.net.frame.SocketBuffers;
import io.tidemark.broker.net.link.BrokerConnector;
import io.tidemark.broker.net.link.LinkSecurity;
import io.tidemark.broker.peer.BrokerCalls;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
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

/** Appends letters of broker 2 at broker 1, over a real connection. */
class LetterAppendsTest {
    private final ShardGroup shards = ShardGroup.start(1, new FailingFaultHandler());
    private final MetadataCache images = new MetadataCache(NodeConfigs.of("process.roles=broker", "node.id=2",
            "listeners=PLAINTEXT://broker2:9092", "controller.quorum.voters=9@controller:9093",
            "controller.listener.names=CONTROLLER"), null);
    @TempDir
    private Path root;
    private TestBroker leader;

    @BeforeEach
    void start() throws Exception {
        leader = new TestBroker(root);
    }

    @AfterEach
    void stop() throws InterruptedException {
        leader.close();
        shards.close(1_000);
    }

    private AppendResult append(Map<String, String> config, SimpleRecord... letters) throws Exception {
        Uuid id = leader.topic("dlq.a", 1, config);
        images.set(ClusterImage.EMPTY.replay(List.of(Events.registered(TestBroker.SELF, 10),
                Events.unfenced(TestBroker.SELF, 10), Events.topic(id, "dlq.a"),
                Events.created(Events.partition(id, 0, TestBroker.SELF))), 1).after());
        BrokerCalls calls = new BrokerCalls(shards.shard(0), _ -> Optional.of(
                Listener.newBuilder().setHost("127.0.0.1").setPort(leader.port()).build()),
                BrokerConnector.of(shards.shard(0), Runnable::run,
                        LinkSecurity.none(new PeerNetwork(SystemClock.INSTANCE)), SocketBuffers.AUTOMATIC,
                        () -> ""));
        CompletableFuture<AppendResult> result = new CompletableFuture<>();
        new LetterAppends(images, leader.host, calls, SystemClock.INSTANCE, Runnable::run).append(
                new TopicIdPartition(id, 0, "dlq.a"), MemoryRecords.withRecords(Compression.NONE, letters),
                result::complete);
        return result.get(20, TimeUnit.SECONDS);
    }

    private static SimpleRecord letter() {
        return new SimpleRecord(SystemClock.INSTANCE.wallMs(), new byte[0]);
    }

    @Test
    void lettersReachAnotherBroker() throws Exception {
        assertThat(append(Map.of(), letter(), letter())).isEqualTo(new AppendResult(Errors.NONE, null));
        assertThat(leader.endOf("dlq.a", 0)).isEqualTo(2);
    }

    @Test
    void theReasonOfARefusalIsKnown() throws Exception {
        assertThat(append(Map.of("cleanup.policy", "compact"), letter())).isEqualTo(new AppendResult(
                Errors.INVALID_RECORD, "A compacted topic does not accept records without a key."));
    }
}
