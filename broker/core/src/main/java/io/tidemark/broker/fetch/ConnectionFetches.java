package io.tidemark.broker.fetch;

import io.tidemark.broker.net.ClientConnection;
import io.tidemark.common.wire.MessagePool;
import io.tidemark.common.wire.PooledFetchResponse;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The fetch sessions and unanswered fetches of one connection. Fetches are processed one after the other. Owned by
 * the connection's shard; bounded by the number of unanswered requests that a connection may have, and by
 * {@link #MAX_SESSIONS}.
 */
public final class ConnectionFetches {
    /** A client needs one session per broker; further sessions than this are refused. */
    public static final int MAX_SESSIONS = 16;

    /** A fetch that is queued or being processed. */
    public interface Task {
        /** Starts the fetch, which must call {@link ConnectionFetches#done} when it has been answered. */
        void begin();

        /** Completes the fetch with the records that are available now. */
        void forceComplete();

        /** Drops the fetch without a response, because the connection is closed. */
        void abandon();
    }

    /** A session with its protocol state: id and epoch. */
    public static final class RegisteredSession {
        private final int id;
        private final boolean usesIds;
        private final boolean isOfFollower;
        private final FetchSession session;
        private int nextEpoch = 1;

        RegisteredSession(int id, boolean usesIds, boolean isOfFollower, FetchSession session) {
            this.id = id;
            this.usesIds = usesIds;
            this.isOfFollower = isOfFollower;
            this.session = session;
        }

        public int id() {
            return id;
        }

        /** Returns whether its topics are identified by id, as from version 13 on. */
        public boolean usesIds() {
            return usesIds;
        }

        public FetchSession session() {
            return session;
        }

        /** Returns whether this is the expected session epoch, and if so advances to the next one. */
        public boolean acceptEpoch(int epoch) {
            if (epoch != nextEpoch)
                return false;
            nextEpoch = nextEpoch == Integer.MAX_VALUE ? 1 : nextEpoch + 1;
            return true;
        }
    }

    private final ClientConnection connection;
    private final FetchSessionSlots slots;
    private final List<RegisteredSession> sessions = new ArrayList<>(1);
    private final Deque<Task> tasks = new ArrayDeque<>();
    private final MessagePool<PooledFetchResponse> responses;

    /** How many of the queued fetches must not wait for records. */
    private int hurried;

    ConnectionFetches(ClientConnection connection, FetchSessionSlots slots) {
        this.connection = connection;
        this.slots = slots;
        responses = PooledFetchResponse.newPool(
                connection.isBroker() ? MessagePool.MAX_ELEMENTS_OF_BROKERS
                        : MessagePool.MAX_ELEMENTS_OF_CLIENTS);
    }

    // ---- queue

    /** Queues a fetch, which starts when the earlier ones are answered. */
    public void add(Task task) {
        connection.shard().requireOwner(this);
        tasks.add(task);
        if (tasks.size() == 1)
            task.begin();
    }

    /** Queues a follower's pipelined fetch. The earlier ones must not wait, since it acknowledges records. */
    public void addPipelined(Task task) {
        forceComplete();
        // A response that cannot be written closes the connection.
        if (connection.isClosed())
            task.abandon();
        else
            add(task);
    }

    /** Called when the oldest fetch has been answered; starts the next one. */
    public void done() {
        tasks.poll();
        hurried = Math.max(0, hurried - 1);
        Task next = tasks.peek();
        if (next == null)
            return;
        next.begin();
        if (hurried > 0)
            next.forceComplete();
    }

    /**
     * Called when a request other than a fetch has arrived behind the queued fetches, which then must not wait for
     * records. Further plain fetches have no such effect, since a client that always has two in flight would otherwise
     * never get a delayed response.
     */
    void forceComplete() {
        hurried = tasks.size();
        Task first = tasks.peek();
        if (first != null)
            first.forceComplete();
    }

    /** Returns an empty response, which the connection recycles when it has written it. */
    public PooledFetchResponse newResponse() {
        return responses.take();
    }

    // ---- sessions

    /** Returns the session with this id, or null if this connection has none. */
    public @Nullable RegisteredSession find(int id) {
        for (int i = 0; i < sessions.size(); i++) {
            if (sessions.get(i).id == id)
                return sessions.get(i);
        }
        return null;
    }

    /** Registers a session under a new id; returns null if this connection or this broker has too many. */
    public @Nullable RegisteredSession register(FetchSession session, boolean usesIds, boolean isOfFollower) {
        if (sessions.size() >= MAX_SESSIONS || !slots.tryAcquire(isOfFollower))
            return null;
        RegisteredSession registeredSession = new RegisteredSession(slots.nextId(), usesIds, isOfFollower,
                session);
        sessions.add(registeredSession);
        return registeredSession;
    }

    /** Ends the session with this id, if there is one. */
    public void end(int id) {
        RegisteredSession ended = find(id);
        if (ended == null)
            return;
        sessions.remove(ended);
        slots.release(ended.isOfFollower);
        ended.session().close();
    }

    /** Ends all sessions and drops all fetches, because the connection is closed. */
    void close() {
        while (!sessions.isEmpty())
            end(sessions.getLast().id);
        for (Task task = tasks.poll(); task != null; task = tasks.poll())
            task.abandon();
    }
}
