package io.tidemark.broker.share.session;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What ends with a connection: the share sessions that it has begun, and its fetches. Owned by the connection's shard,
 * except for {@link #start}.
 */
public final class ConnectionShareSessions {
    private final Set<ShareSession> begun = new HashSet<>();
    private final Set<RunningShareFetch> running = ConcurrentHashMap.newKeySet();
    private volatile boolean isClosed;

    ConnectionShareSessions() {}

    void add(ShareSession session) {
        begun.add(session);
    }

    void remove(ShareSession session) {
        begun.remove(session);
    }

    /** Starts a fetch. Called on the shard of its session, which another connection may have begun. */
    public void start(RunningShareFetch fetch) {
        running.add(fetch);
        fetch.begin(() -> running.remove(fetch));
        if (isClosed)
            fetch.end();
    }

    /** Ends the wait of all fetches. */
    void answerNow() {
        List.copyOf(running).forEach(each -> each.dispatch(each::answerNow));
    }

    void close() {
        isClosed = true;
        List.copyOf(begun).forEach(each -> each.evictAfter(each.fetchWaitMs()));
        List.copyOf(running).forEach(each -> each.dispatch(each::end));
    }
}
