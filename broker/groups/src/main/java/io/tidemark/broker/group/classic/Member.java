package io.tidemark.broker.group.classic;

import com.google.protobuf.ByteString;
import java.util.function.Consumer;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** A member of a group, with its pending requests: at most one JoinGroup and one SyncGroup. */
final class Member {
    /**
     * How long a member is kept that waits for the response to its first JoinGroup. It does not know its id yet and
     * sends no heartbeats, so nothing else shows that it is gone.
     */
    static final int FIRST_JOIN_TIMEOUT_MS = 300_000;

    private final String id;
    private MemberMetadata metadata;
    private ByteString assignment;
    private long aliveUntilMs;
    private boolean hasJoined;
    private @Nullable JoinReply join;
    private @Nullable Consumer<SyncGroupResponseData> sync;

    /** A member that joins for the first time. */
    Member(String id, MemberMetadata metadata, long nowMs) {
        this(id, metadata, ByteString.EMPTY);
        this.aliveUntilMs = nowMs + FIRST_JOIN_TIMEOUT_MS;
    }

    /** A member that has an assignment. */
    Member(String id, MemberMetadata metadata, ByteString assignment) {
        this.id = id;
        this.metadata = metadata;
        this.assignment = assignment;
    }

    String id() {
        return id;
    }

    MemberMetadata metadata() {
        return metadata;
    }

    /** Called only by {@link Members#update}, which counts the supported protocols. */
    void setMetadata(MemberMetadata metadata) {
        this.metadata = metadata;
    }

    boolean isStatic() {
        return metadata.instanceId() != null;
    }

    /** The assignment that the leader computed; opaque to the broker. */
    ByteString assignment() {
        return assignment;
    }

    void setAssignment(ByteString assignment) {
        this.assignment = assignment;
    }

    /** Renews the session, after a request of the member or a response that it has waited for. */
    void renewSession(long nowMs) {
        hasJoined = true;
        aliveUntilMs = nowMs + metadata.sessionTimeoutMs();
    }

    /**
     * The time until the session expires; 0 or less if it has. It does not expire while the member waits for a
     * response.
     */
    long remainingMs(long nowMs) {
        boolean isWaiting = hasJoined && (join != null || sync != null);
        return isWaiting ? metadata.sessionTimeoutMs() : aliveUntilMs - nowMs;
    }

    boolean awaitsJoin() {
        return join != null;
    }

    /** Whether this very request is pending. */
    @SuppressWarnings("ReferenceEquality")
    boolean awaitsJoin(JoinReply reply) {
        return join == reply;
    }

    /** Waits for the next generation. Fails an earlier pending request, which the client must have given up. */
    void awaitJoin(JoinReply reply) {
        refuseJoin(Errors.REBALANCE_IN_PROGRESS, id);
        join = reply;
    }

    void answerJoin(JoinGroupResponseData response) {
        JoinReply reply = join;
        join = null;
        if (reply != null)
            reply.accept(response);
    }

    void refuseJoin(Errors error, String memberId) {
        JoinReply reply = join;
        join = null;
        if (reply != null)
            reply.refuse(error, memberId);
    }

    /** Waits for the assignment; fails an earlier pending request as {@link #awaitJoin} does. */
    void awaitSync(Consumer<SyncGroupResponseData> reply) {
        respondToSync(error(Errors.REBALANCE_IN_PROGRESS));
        sync = reply;
    }

    /** Completes the pending SyncGroup and renews the session, since the member sent no heartbeats while it waited. */
    void answerSync(SyncGroupResponseData response, long nowMs) {
        if (sync != null)
            renewSession(nowMs);
        respondToSync(response);
    }

    void refuseSync(Errors error, long nowMs) {
        answerSync(error(error), nowMs);
    }

    /**
     * Fails the pending requests, when the member is removed or the coordinator ends.
     *
     * @param responseId the member id in the JoinGroup response; empty for none
     */
    void failPending(Errors why, String responseId) {
        refuseJoin(why, responseId);
        respondToSync(error(why));
    }

    private void respondToSync(SyncGroupResponseData response) {
        Consumer<SyncGroupResponseData> reply = sync;
        sync = null;
        if (reply != null)
            reply.accept(response);
    }

    private static SyncGroupResponseData error(Errors error) {
        return new SyncGroupResponseData().setErrorCode(error.code());
    }
}
