package io.tidemark.broker.group.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.api.TestBroker;
import io.tidemark.broker.group.GroupStateMachine;
import io.tidemark.broker.group.classic.GroupClient;
import io.tidemark.broker.group.consumer.ConsumerHeartbeat;
import io.tidemark.broker.net.RawClient;
import io.tidemark.broker.net.Waits;
import io.tidemark.sim.SeededRandomness;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A group's coordinator keeps changing its shard, on real threads. */
class MigratingCoordinatorTest {
    private static final String GROUP = "g";
    private static final int ROUNDS = 60;
    private static final int BURST = 5;
    private static final int COMMIT_VERSION = 9;

    @TempDir
    private Path root;

    private final TestGroups groups = new TestGroups();
    private final SeededRandomness random = new SeededRandomness(1);
    private TestBroker broker;
    private TopicIdPartition offsets;

    @BeforeEach
    void start() throws Exception {
        broker = new TestBroker(root, groups, "num.shards=3");
        broker.topic("t", 1);
        offsets = new TopicIdPartition(broker.topic(Topic.GROUP_METADATA_TOPIC_NAME, 1), 0,
                Topic.GROUP_METADATA_TOPIC_NAME);
        Waits.until("the coordinator serves", () -> machines().size() == 1);
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    @Test
    void aMemberKeepsItsEpochAndItsCommitsKeepTheirOrder() throws Exception {
        int epoch = heartbeat(0).memberEpoch();
        List<GroupStateMachine> before = machines();
        try (RawClient client = broker.connect()) {
            for (int first = 0; first < ROUNDS * BURST; first += BURST) {
                for (int i = 0; i < BURST; i++) {
                    client.send(
                            broker.frame(ApiKeys.OFFSET_COMMIT, COMMIT_VERSION, commit(epoch, first + i)));
                    migrateSometimes();
                }
                assertThat(machines()).isEqualTo(before);
                migrateSometimes();
                assertThat(heartbeat(epoch).memberEpoch()).isEqualTo(epoch);
                for (int i = 0; i < BURST; i++)
                    assertThat(broker.<OffsetCommitResponseData>receive(client, ApiKeys.OFFSET_COMMIT,
                            COMMIT_VERSION).topics().getFirst().partitions().getFirst().errorCode()).isZero();
                assertThat(committedOffset()).isEqualTo(first + BURST - 1);
            }
        }
        assertThat(broker.host.migrations().count()).isGreaterThan(1);
    }

    private void migrateSometimes() {
        if (random.oneIn(2))
            broker.migrate(offsets);
    }

    private List<GroupStateMachine> machines() {
        CompletableFuture<List<GroupStateMachine>> found = new CompletableFuture<>();
        groups.coordinators().queryAll((machine, _) -> machine, (all, _) -> found.complete(all));
        return found.join();
    }

    private ConsumerGroupHeartbeatResponseData heartbeat(int epoch) {
        ConsumerGroupHeartbeatRequestData request = new ConsumerGroupHeartbeatRequestData().setGroupId(GROUP)
                .setMemberId("m").setMemberEpoch(epoch).setRebalanceTimeoutMs(60_000)
                .setSubscribedTopicNames(List.of("t")).setTopicPartitions(List.of());
        CompletableFuture<ConsumerGroupHeartbeatResponseData> response = new CompletableFuture<>();
        groups.coordinators().<ConsumerGroupHeartbeatResponseData>submit(GROUP,
                (machine, step, done) -> machine.consumers().heartbeat(
                        new ConsumerHeartbeat(new GroupClient("client", "/host", (short) 1), request,
                                CompletableFuture::completedFuture, done),
                        step),
                error -> new ConsumerGroupHeartbeatResponseData().setErrorCode(error.code()),
                response::complete);
        assertThat(response.join().errorCode()).isZero();
        return response.join();
    }

    private static OffsetCommitRequestData commit(int epoch, long offset) {
        return new OffsetCommitRequestData().setGroupId(GROUP).setMemberId("m")
                .setGenerationIdOrMemberEpoch(epoch)
                .setTopics(List.of(new OffsetCommitRequestTopic().setName("t").setPartitions(
                        List.of(new OffsetCommitRequestPartition().setCommittedOffset(offset)))));
    }

    private long committedOffset() throws IOException {
        OffsetFetchResponseData response = broker.sendAndReceive(ApiKeys.OFFSET_FETCH, 8,
                new OffsetFetchRequestData().setGroups(List.of(new OffsetFetchRequestGroup().setGroupId(GROUP)
                        .setTopics(List.of(new OffsetFetchRequestTopics().setName("t")
                                .setPartitionIndexes(List.of(0)))))));
        return response.groups().getFirst().topics().getFirst().partitions().getFirst().committedOffset();
    }
}
