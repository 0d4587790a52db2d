package io.tidemark.broker.api.records;

import io.tidemark.broker.fetch.ConnectionFetches;
import io.tidemark.common.access.Authorizer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * The authorizers by which the fetch sessions of one connection were permitted. Safe on any thread, since rules may run
 * on those of a plug-in.
 */
final class SessionPermits {
    /** By session id, oldest first; copied on write. A session without an entry is ended at its next fetch. */
    private final AtomicReference<Map<Integer, Authorizer>> bySession = new AtomicReference<>(Map.of());

    void add(int sessionId, Authorizer authorizer) {
        change(sessions -> {
            sessions.put(sessionId, authorizer);
            if (sessions.size() > ConnectionFetches.MAX_SESSIONS)
                sessions.pollFirstEntry();
        });
    }

    void remove(int sessionId) {
        if (bySession.get().containsKey(sessionId))
            change(sessions -> sessions.remove(sessionId));
    }

    private void change(Consumer<SequencedMap<Integer, Authorizer>> change) {
        bySession.updateAndGet(before -> {
            SequencedMap<Integer, Authorizer> after = new LinkedHashMap<>(before);
            change.accept(after);
            return after;
        });
    }

    /** Returns whether a consumer began the session, and no ACL has changed since. */
    @SuppressWarnings("ReferenceEquality") // Each change of ACLs creates another authorizer.
    boolean isCurrent(int sessionId, Authorizer newest) {
        return bySession.get().get(sessionId) == newest;
    }
}
