package io.tidemark.testing.conformance.group;

import io.tidemark.testing.conformance.scenario.FrameConnection;
import io.tidemark.testing.conformance.scenario.Scenario;
import io.tidemark.testing.conformance.scenario.ScenarioClient;
import io.tidemark.testing.conformance.scenario.TestBatch;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgePartition;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgeTopic;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData.AcknowledgementBatch;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData.FetchPartition;
import org.apache.kafka.common.message.ShareFetchRequestData.FetchTopic;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.protocol.Errors;

/** Scenarios of share sessions that are used from several connections. */
final class ShareSessionScenarios {
    private static final int VERSION = 2;
    private static final byte ACCEPT = 1;

    /** A member that has begun its session on a first connection, and has acquired a record. */
    private static final class HoldingMember {
        private final ScenarioClient client;
        private final String group;
        private final String topic;
        private final String id = Uuid.randomUuid().toString();
        private final FrameConnection first;
        private int epoch;
        private long offset = -1;

        HoldingMember(ScenarioClient client) {
            this.client = client;
            group = client.group("g");
            topic = client.topic("a", 1);
            first = client.connect();
            client.send(new ShareGroupHeartbeatRequestData().setGroupId(group).setMemberId(id)
                    .setSubscribedTopicNames(List.of(topic)));
            client.await("a record", this::acquire);
        }

        private boolean acquire() {
            client.write(topic, 0, TestBatch.of("job").build());
            first.call(fetch(100), VERSION).as(ShareFetchResponseData.class).responses().stream()
                    .flatMap(each -> each.partitions().getFirst().acquiredRecords().stream())
                    .forEach(range -> offset = range.firstOffset());
            return offset >= 0;
        }

        ShareFetchRequestData fetch(int maxWaitMs) {
            FetchTopic wanted = new FetchTopic().setTopicId(client.id(topic));
            wanted.partitions().add(new FetchPartition());
            var request = new ShareFetchRequestData().setGroupId(group).setMemberId(id)
                    .setShareSessionEpoch(epoch++).setMaxWaitMs(maxWaitMs).setMinBytes(1).setMaxRecords(500)
                    .setBatchSize(500);
            request.topics().add(wanted);
            return request;
        }

        /** Accepts the record on a new connection, and notes the result. */
        void accept(int sessionEpoch) {
            AcknowledgeTopic accepted = new AcknowledgeTopic().setTopicId(client.id(topic));
            accepted.partitions().add(new AcknowledgePartition().setAcknowledgementBatches(
                    List.of(new AcknowledgementBatch().setFirstOffset(offset).setLastOffset(offset)
                            .setAcknowledgeTypes(List.of(ACCEPT)))));
            var request = new ShareAcknowledgeRequestData().setGroupId(group).setMemberId(id)
                    .setShareSessionEpoch(sessionEpoch);
            request.topics().add(accepted);
            var response = client.connect().call(request, VERSION).as(ShareAcknowledgeResponseData.class);
            client.note("accepted", Errors.forCode(response.errorCode() != 0 ? response.errorCode()
                    : response.responses().iterator().next().partitions().getFirst().errorCode()).name());
        }
    }

    @Scenario("a fetch on a second connection, which then closes, and an acknowledgement on a third")
    void otherConnections(ScenarioClient client) {
        HoldingMember member = new HoldingMember(client);
        try (FrameConnection second = client.connect()) {
            client.note("fetched",
                    second.call(member.fetch(0), VERSION).as(ShareFetchResponseData.class).errorCode());
        }
        client.settle(50);
        member.accept(member.epoch);
    }

    @Scenario("the last acknowledgement after the session's connection has closed during a fetch")
    void cancelledFetch(ScenarioClient client) {
        HoldingMember member = new HoldingMember(client);
        member.first.send(member.fetch(5_000), VERSION);
        client.settle(50);
        member.first.close();
        client.settle(50);
        member.accept(-1);
    }

    @Scenario("a session ends with its idle connection")
    void closedWhileIdle(ScenarioClient client) {
        HoldingMember member = new HoldingMember(client);
        member.first.close();
        client.await("the end of the session",
                () -> client.send(member.fetch(0), VERSION).as(ShareFetchResponseData.class)
                        .errorCode() == Errors.SHARE_SESSION_NOT_FOUND.code());
        member.accept(-1);
    }

    @Scenario("a record is acknowledged after its member has begun another session")
    void replaced(ScenarioClient client) {
        HoldingMember member = new HoldingMember(client);
        ShareFetchRequestData empty = member.fetch(0).setShareSessionEpoch(0);
        empty.topics().clear();
        client.connect().call(empty, VERSION);
        member.accept(1);
    }
}
