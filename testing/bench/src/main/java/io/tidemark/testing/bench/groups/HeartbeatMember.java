package io.tidemark.testing.bench.groups;

import io.tidemark.testing.cluster.RawKafkaClient;
import java.io.IOException;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * A group member that speaks the newer protocol only (KIP-848), on one connection. It gives up partitions at once, and
 * says so with its next heartbeat, which is sent without a pause.
 */
final class HeartbeatMember implements AutoCloseable {
    private static final short VERSION = 1;
    private static final int LEAVING = -1;

    private final ProtocolGroup group;
    private final RawKafkaClient coordinator;
    private final String memberId = Uuid.randomUuid().toString();
    private int epoch;
    private List<ConsumerGroupHeartbeatRequestData.TopicPartitions> owned = List.of();

    HeartbeatMember(ProtocolGroup group) throws IOException {
        this.group = group;
        coordinator = new RawKafkaClient(group.coordinatorPort(), ProtocolGroup.TIMEOUT_MS);
    }

    /** Sends a heartbeat; the first one joins the group. */
    void send() throws IOException {
        boolean isFirst = epoch == 0;
        coordinator.send(ApiKeys.CONSUMER_GROUP_HEARTBEAT, VERSION,
                new ConsumerGroupHeartbeatRequestData().setGroupId(group.id()).setMemberId(memberId)
                        .setMemberEpoch(epoch).setRebalanceTimeoutMs(isFirst ? ProtocolGroup.TIMEOUT_MS : -1)
                        .setSubscribedTopicNames(isFirst ? List.of(group.topic()) : null)
                        .setTopicPartitions(owned));
    }

    void receive() throws IOException {
        ConsumerGroupHeartbeatResponseData response = coordinator.receive(ApiKeys.CONSUMER_GROUP_HEARTBEAT,
                VERSION);
        if (response.errorCode() != Errors.NONE.code())
            throw new IOException("a member was told " + Errors.forCode(response.errorCode()));
        epoch = response.memberEpoch();
        if (response.assignment() != null)
            owned = response.assignment().topicPartitions().stream()
                    .map(each -> new ConsumerGroupHeartbeatRequestData.TopicPartitions()
                            .setTopicId(each.topicId()).setPartitions(each.partitions()))
                    .toList();
    }

    /** The number of partitions that the member has. */
    int share() {
        return owned.stream().mapToInt(each -> each.partitions().size()).sum();
    }

    void leave() throws IOException {
        epoch = LEAVING;
        owned = List.of();
        send();
        receive();
    }

    @Override
    public void close() throws IOException {
        coordinator.close();
    }
}
