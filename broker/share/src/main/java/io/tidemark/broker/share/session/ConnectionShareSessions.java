package io.tidemark.broker.share.session;

import io.tidemark.broker.share.partition.SharePartitions;
import io.tidemark.common.port.MemoryBudget;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ShareRequestMetadata;
import org.jspecify.annotations.Nullable;

/** The share sessions of one connection, and its fetches that wait for records. Owned by the connection's shard. */
public final class ConnectionShareSessions {
    private record SessionKey(String groupId, String memberId) {}

    /** The session of a request, or why there is none. */
    public record SessionLookup(Errors error, @Nullable ShareSession session) {
        private static SessionLookup refused(Errors why) {
            return new SessionLookup(why, null);
        }
    }

    private final SharePartitions partitions;
    private final Semaphore slots;
    private final MemoryBudget budget;
    private final LongSupplier ids;
    private final Map<SessionKey, ShareSession> sessions = new HashMap<>();
    private final Set<RunningShareFetch> running = new HashSet<>();

    /**
     * @param slots has a permit for each further session on this broker; never waited for
     * @param ids returns a number that no session had before; never 0
     */
    ConnectionShareSessions(SharePartitions partitions, Semaphore slots, MemoryBudget budget,
            LongSupplier ids) {
        this.partitions = partitions;
        this.slots = slots;
        this.budget = budget;
        this.ids = ids;
    }

    // ---- sessions

    /** Begins a session; one that the member has on this connection ends. */
    public SessionLookup begin(String groupId, String memberId) {
        end(groupId, memberId);
        if (!slots.tryAcquire())
            return SessionLookup.refused(Errors.SHARE_SESSION_LIMIT_REACHED);
        ShareSession begun = new ShareSession(ids.getAsLong(), groupId, budget);
        sessions.put(new SessionKey(groupId, memberId), begun);
        return new SessionLookup(Errors.NONE, begun);
    }

    /** Finds the session of a request that does not begin one; the request may be its last. */
    public SessionLookup find(String groupId, String memberId, int epoch) {
        ShareSession found = sessions.get(new SessionKey(groupId, memberId));
        if (epoch < ShareRequestMetadata.FINAL_EPOCH)
            return SessionLookup.refused(Errors.INVALID_SHARE_SESSION_EPOCH);
        if (found == null)
            return SessionLookup.refused(Errors.SHARE_SESSION_NOT_FOUND);
        return epoch == ShareRequestMetadata.FINAL_EPOCH || found.acceptEpoch(epoch)
                ? new SessionLookup(Errors.NONE, found)
                : SessionLookup.refused(Errors.INVALID_SHARE_SESSION_EPOCH);
    }

    /** Returns the topics of a member's session, if it has one, with repetitions. */
    public Stream<Uuid> topicIds(String groupId, String memberId) {
        ShareSession session = sessions.get(new SessionKey(groupId, memberId));
        return session == null ? Stream.empty() : session.topicIds();
    }

    /** Ends a member's session, if there is one: its records are delivered to others. */
    public void end(String groupId, String memberId) {
        ShareSession ended = sessions.remove(new SessionKey(groupId, memberId));
        if (ended == null)
            return;
        ended.end();
        slots.release();
        partitions.leave(ended.id(), ended.everRead());
    }

    // ---- fetches

    /** Starts a fetch. */
    public void start(RunningShareFetch fetch) {
        running.add(fetch);
        fetch.begin(() -> running.remove(fetch));
    }

    /** Ends the wait of all fetches. */
    void answerNow() {
        List.copyOf(running).forEach(RunningShareFetch::answerNow);
    }

    /** Ends all sessions, because the connection is closed. */
    void close() {
        List.copyOf(running).forEach(RunningShareFetch::end);
        running.clear();
        for (SessionKey each : List.copyOf(sessions.keySet()))
            end(each.groupId(), each.memberId());
    }
}
