package io.tidemark.broker.group.api;

import io.tidemark.broker.api.TestBroker;
import io.tidemark.broker.net.Waits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that each client gets a retriable error while a group's coordinator loads its state. */
class LoadingCoordinatorTest {
    private static final String GROUP = "g";

    @TempDir
    private Path root;
    private final TestGroups groups = new TestGroups();
    private TestBroker broker;

    @BeforeEach
    void start() throws Exception {
        broker = new TestBroker(root, groups);
        broker.topic("t", 1);
        broker.topic(Topic.GROUP_METADATA_TOPIC_NAME, 1);
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    /** Makes the coordinator load its state again by an exception, as a new leader does. */
    private void load() {
        groups.coordinators().submit(GROUP, (_, _, _) -> {
            throw new IllegalStateException("a mistake that the test makes");
        }, error -> error, _ -> {});
    }

    /** Sends a request, and returns the error code of the response. */
    private interface Call {
        short send() throws IOException;
    }

    /** Sends the request repeatedly, since on a slow machine the coordinator may have loaded before it arrives. */
    private void assertEventually(Errors expected, Call call) throws InterruptedException {
        Waits.until("it hears " + expected, () -> {
            load();
            try {
                return call.send() == expected.code();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    @Test
    void membersGetErrorsThatTheyRetry() throws Exception {
        for (int version = 0; version <= 4; version++) {
            int current = version;
            assertEventually(
                    Errors.NONE, () -> broker
                            .<HeartbeatResponseData>sendAndReceive(ApiKeys.HEARTBEAT, current,
                                    new HeartbeatRequestData().setGroupId(GROUP).setMemberId("m"))
                            .errorCode());
        }
        for (int version = 0; version <= 5; version++) {
            int current = version;
            assertEventually(Errors.REBALANCE_IN_PROGRESS,
                    () -> broker.<SyncGroupResponseData>sendAndReceive(ApiKeys.SYNC_GROUP, current,
                            new SyncGroupRequestData().setGroupId(GROUP).setMemberId("m")
                                    .setProtocolType(current < 5 ? null : "consumer")
                                    .setProtocolName(current < 5 ? null : "range"))
                            .errorCode());
        }
        assertEventually(Errors.COORDINATOR_LOAD_IN_PROGRESS,
                () -> broker.<JoinGroupResponseData>sendAndReceive(ApiKeys.JOIN_GROUP, 9,
                        new JoinGroupRequestData().setGroupId(GROUP).setSessionTimeoutMs(10_000)
                                .setRebalanceTimeoutMs(10_000).setProtocolType("consumer"))
                        .errorCode());
    }

    @Test
    void producersGetErrorsThatTheyRetryInEachVersion() throws Exception {
        TxnOffsetCommitRequestData commit = new TxnOffsetCommitRequestData().setTransactionalId("tx")
                .setGroupId(GROUP).setProducerId(1)
                .setTopics(List.of(new TxnOffsetCommitRequestTopic().setName("t").setTopicId(Uuid.ZERO_UUID)
                        .setPartitions(List.of(new TxnOffsetCommitRequestPartition().setCommittedOffset(7)
                                .setCommittedMetadata("")))));
        for (int version = 0; version <= 5; version++) {
            int current = version;
            assertEventually(
                    version < 2 ? Errors.COORDINATOR_NOT_AVAILABLE : Errors.COORDINATOR_LOAD_IN_PROGRESS,
                    () -> broker
                            .<TxnOffsetCommitResponseData>sendAndReceive(ApiKeys.TXN_OFFSET_COMMIT, current,
                                    commit)
                            .topics().getFirst().partitions().getFirst().errorCode());
        }
    }
}
