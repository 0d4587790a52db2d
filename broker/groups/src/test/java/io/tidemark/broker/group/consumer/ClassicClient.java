package io.tidemark.broker.group.consumer;

import static io.tidemark.broker.group.consumer.ConsumerGroupsFixture.GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.group.classic.GroupClient;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData.SyncGroupRequestAssignment;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** A consumer with the classic protocol that subscribes to the topic {@code a}. */
final class ClassicClient {
    static final int SESSION_MS = 10_000;
    static final int REBALANCE_MS = 30_000;

    final JoinGroupRequestData request = new JoinGroupRequestData().setGroupId(GROUP)
            .setProtocolType("consumer")
            .setSessionTimeoutMs(SESSION_MS).setRebalanceTimeoutMs(REBALANCE_MS);
    short version = 9;
    private final ConsumerGroupsFixture fixture;
    private JoinGroupResponseData joined = new JoinGroupResponseData();

    /** @param assignors the preferred one first */
    ClassicClient(ConsumerGroupsFixture fixture, @Nullable String instanceId, String... assignors) {
        this.fixture = fixture;
        request.setGroupInstanceId(instanceId);
        byte[] subscription = Utils.toArray(ConsumerProtocol
                .serializeSubscription(new ConsumerPartitionAssignor.Subscription(List.of("a"))));
        for (String each : assignors)
            request.protocols().add(new JoinGroupRequestProtocol().setName(each).setMetadata(subscription));
    }

    String id() {
        return request.memberId();
    }

    JoinGroupResponseData joined() {
        return joined;
    }

    /** Joins, and again if it is given an id. Returns REQUEST_TIMED_OUT while it waits for other members. */
    Errors join() {
        joined = new JoinGroupResponseData().setErrorCode(Errors.REQUEST_TIMED_OUT.code());
        fixture.machine.step(step -> fixture.groups.join(new GroupClient("client", "/host", version),
                request.duplicate(), response -> {
                    joined = response;
                    request.setMemberId(response.memberId());
                }, step));
        fixture.machine.passMs(0);
        Errors error = Errors.forCode(joined.errorCode());
        return error == Errors.MEMBER_ID_REQUIRED ? join() : error;
    }

    static SyncGroupRequestAssignment assignment(ClassicClient member, String userData, int... partitions) {
        return new SyncGroupRequestAssignment().setMemberId(member.id())
                .setAssignment(Utils.toArray(ConsumerProtocol.serializeAssignment(
                        new ConsumerPartitionAssignor.Assignment(
                                IntStream.of(partitions).mapToObj(each -> new TopicPartition("a", each))
                                        .toList(),
                                StandardCharsets.UTF_8.encode(userData)))));
    }

    /** Returns REQUEST_TIMED_OUT while it waits for the leader or the log. */
    SyncGroupResponseData sync(SyncGroupRequestAssignment... assignments) {
        SyncGroupRequestData sync = new SyncGroupRequestData().setGroupId(GROUP).setMemberId(id())
                .setGroupInstanceId(request.groupInstanceId()).setGenerationId(joined.generationId())
                .setProtocolType("consumer").setProtocolName(joined.protocolName())
                .setAssignments(List.of(assignments));
        List<SyncGroupResponseData> responses = new ArrayList<>();
        fixture.machine.step(step -> fixture.groups.sync(sync, responses::add, step));
        return responses.isEmpty() ? new SyncGroupResponseData().setErrorCode(Errors.REQUEST_TIMED_OUT.code())
                : responses.getFirst();
    }

    /** Syncs, and returns the numbers of its partitions. */
    List<Integer> partitions() {
        SyncGroupResponseData response = sync();
        assertThat(Errors.forCode(response.errorCode())).isEqualTo(Errors.NONE);
        return ConsumerProtocol.deserializeAssignment(ByteBuffer.wrap(response.assignment())).partitions()
                .stream()
                .map(TopicPartition::partition).toList();
    }

    Errors heartbeat() {
        HeartbeatRequestData heartbeat = new HeartbeatRequestData().setGroupId(GROUP).setMemberId(id())
                .setGroupInstanceId(request.groupInstanceId()).setGenerationId(joined.generationId());
        return Errors.forCode(fixture.ask(step -> fixture.groups.heartbeat(heartbeat, step)).errorCode());
    }
}
