package io.tidemark.broker.group.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.api.TestBroker;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends requests to a broker whose shard is stuck, and whose coordinator has been replaced. */
class StuckCoordinatorTest {
    @TempDir
    private Path root;
    private TestBroker broker;

    @BeforeEach
    void start() throws Exception {
        broker = new TestBroker(root, new TestGroups());
        broker.reassign(broker.topic(Topic.GROUP_METADATA_TOPIC_NAME, 1),
                List.of(TestBroker.OTHER, TestBroker.SELF));
        broker.blockShard();
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    @Test
    void memberIsToldToFindItsCoordinatorAgain() throws Exception {
        HeartbeatResponseData response = broker.sendAndReceive(ApiKeys.HEARTBEAT, 4,
                new HeartbeatRequestData().setGroupId("g").setMemberId("m"));
        assertThat(response.errorCode()).isEqualTo(Errors.NOT_COORDINATOR.code());
    }

    @Test
    void listOfGroupsIsEmpty() throws Exception {
        ListGroupsResponseData response = broker.sendAndReceive(ApiKeys.LIST_GROUPS, 5,
                new ListGroupsRequestData());
        assertThat(response.errorCode()).isEqualTo(Errors.NONE.code());
        assertThat(response.groups()).isEmpty();
    }
}
