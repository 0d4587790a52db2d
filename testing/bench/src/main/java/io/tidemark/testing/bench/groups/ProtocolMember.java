package io.tidemark.testing.bench.groups;

import io.tidemark.testing.cluster.RawKafkaClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocolCollection;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.JoinGroupResponseData.JoinGroupResponseMember;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData.MemberIdentity;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData.SyncGroupRequestAssignment;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * A group member that speaks the classic protocol only, on one connection. Sending a request and receiving its response
 * are separate methods, so that one thread can drive all members of a group: the measurement would otherwise include
 * threads that wait for each other.
 */
final class ProtocolMember implements AutoCloseable {
    private static final short JOIN_VERSION = 9;
    private static final short SYNC_VERSION = 5;
    private static final short HEARTBEAT_VERSION = 4;
    private static final short LEAVE_VERSION = 5;
    private static final int SESSION_TIMEOUT_MS = 45_000;
    private static final String STRATEGY = "range";

    private final ProtocolGroup group;
    private final RawKafkaClient coordinator;
    private final byte[] subscription;
    private String memberId = "";
    private int generation = -1;
    private List<SyncGroupRequestAssignment> assignments = List.of();

    ProtocolMember(ProtocolGroup group) throws IOException {
        this.group = group;
        coordinator = new RawKafkaClient(group.coordinatorPort(), ProtocolGroup.TIMEOUT_MS);
        subscription = ConsumerProtocol.serializeSubscription(new Subscription(List.of(group.topic())))
                .array();
    }

    /** Obtains the member id. */
    void obtainMemberId() throws IOException {
        sendJoin();
        JoinGroupResponseData response = coordinator.receive(ApiKeys.JOIN_GROUP, JOIN_VERSION);
        expect(response.errorCode(), Errors.MEMBER_ID_REQUIRED);
        memberId = response.memberId();
    }

    /** Sends a JoinGroup request. */
    void sendJoin() throws IOException {
        JoinGroupRequestProtocolCollection protocols = new JoinGroupRequestProtocolCollection();
        protocols.add(new JoinGroupRequestProtocol().setName(STRATEGY).setMetadata(subscription));
        coordinator.send(ApiKeys.JOIN_GROUP, JOIN_VERSION,
                new JoinGroupRequestData().setGroupId(group.id()).setMemberId(memberId)
                        .setProtocolType(ConsumerProtocol.PROTOCOL_TYPE).setProtocols(protocols)
                        .setSessionTimeoutMs(SESSION_TIMEOUT_MS)
                        .setRebalanceTimeoutMs(ProtocolGroup.TIMEOUT_MS));
    }

    /** Receives the response, which arrives once all members have joined. */
    void receiveJoin() throws IOException {
        JoinGroupResponseData response = coordinator.receive(ApiKeys.JOIN_GROUP, JOIN_VERSION);
        expect(response.errorCode(), Errors.NONE);
        generation = response.generationId();
        assignments = response.leader().equals(memberId) ? assignments(response.members()) : List.of();
    }

    private List<SyncGroupRequestAssignment> assignments(List<JoinGroupResponseMember> members) {
        List<byte[]> made = group.assignments(members.size());
        List<SyncGroupRequestAssignment> all = new ArrayList<>();
        for (int i = 0; i < members.size(); i++)
            all.add(new SyncGroupRequestAssignment().setMemberId(members.get(i).memberId())
                    .setAssignment(made.get(i)));
        return all;
    }

    /** Sends a SyncGroup request; the leader's request contains all assignments. */
    void sendSync() throws IOException {
        coordinator.send(ApiKeys.SYNC_GROUP, SYNC_VERSION,
                new SyncGroupRequestData().setGroupId(group.id()).setMemberId(memberId)
                        .setGenerationId(generation).setProtocolType(ConsumerProtocol.PROTOCOL_TYPE)
                        .setProtocolName(STRATEGY).setAssignments(assignments));
    }

    /** Receives the assignment. */
    void receiveSync() throws IOException {
        SyncGroupResponseData response = coordinator.receive(ApiKeys.SYNC_GROUP, SYNC_VERSION);
        expect(response.errorCode(), Errors.NONE);
    }

    void sendHeartbeat() throws IOException {
        coordinator.send(ApiKeys.HEARTBEAT, HEARTBEAT_VERSION,
                new HeartbeatRequestData().setGroupId(group.id()).setMemberId(memberId)
                        .setGenerationId(generation));
    }

    /** Receives a heartbeat's response; true if a rebalance is in progress. */
    boolean receiveRebalanceInProgress() throws IOException {
        HeartbeatResponseData response = coordinator.receive(ApiKeys.HEARTBEAT, HEARTBEAT_VERSION);
        expect(response.errorCode(), Errors.NONE, Errors.REBALANCE_IN_PROGRESS);
        return response.errorCode() != Errors.NONE.code();
    }

    void leave() throws IOException {
        LeaveGroupResponseData response = coordinator.call(ApiKeys.LEAVE_GROUP, LEAVE_VERSION,
                new LeaveGroupRequestData().setGroupId(group.id())
                        .setMembers(List.of(new MemberIdentity().setMemberId(memberId))));
        expect(response.errorCode(), Errors.NONE);
    }

    private static void expect(short code, Errors... expected) throws IOException {
        Errors found = Errors.forCode(code);
        if (!List.of(expected).contains(found))
            throw new IOException("a member was told " + found);
    }

    @Override
    public void close() throws IOException {
        coordinator.close();
    }
}
