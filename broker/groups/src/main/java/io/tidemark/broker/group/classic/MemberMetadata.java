package io.tidemark.broker.group.classic;

import io.tidemark.broker.group.state.StoredMember;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.jspecify.annotations.Nullable;

/**
 * The properties of a member from its latest JoinGroup.
 *
 * @param instanceId of a static member (KIP-345); null otherwise
 * @param rebalanceTimeoutMs how long the other members wait for it to join again
 * @param sessionTimeoutMs after this time without a heartbeat it is removed
 */
record MemberMetadata(String clientId, String clientHost, @Nullable String instanceId, int rebalanceTimeoutMs,
        int sessionTimeoutMs, Protocols protocols) {
    /** The approximate memory that the bookkeeping of a member takes, without its names. */
    private static final int OVERHEAD_BYTES = 1_000;

    static MemberMetadata of(GroupClient client, JoinGroupRequestData request) {
        return new MemberMetadata(client.clientId(), client.host(), request.groupInstanceId(),
                JoinFields.rebalanceTimeoutMs(client, request),
                request.sessionTimeoutMs(), Protocols.of(request.protocols()));
    }

    /** The approximate memory of a member; its name is part of its id, too. */
    long bytes() {
        int names = clientId.length() + (instanceId == null ? 0 : instanceId.length());
        return OVERHEAD_BYTES + 4L * names + protocols.bytes();
    }

    /** Restores a stored member. Of its protocols only the selected one is stored. */
    static MemberMetadata of(StoredMember stored, @Nullable String protocol) {
        return new MemberMetadata(stored.clientId(), stored.clientHost(), stored.instanceId(),
                stored.rebalanceTimeoutMs(),
                stored.sessionTimeoutMs(),
                Protocols.of(protocol == null ? "" : protocol, stored.subscription()));
    }

    MemberMetadata with(Protocols supported) {
        return new MemberMetadata(clientId, clientHost, instanceId, rebalanceTimeoutMs, sessionTimeoutMs,
                supported);
    }
}
