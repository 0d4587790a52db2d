package io.tidemark.broker.api.records;

import io.tidemark.broker.fetch.ConnectionFetches;
import io.tidemark.common.access.Authorizer;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/** The authorizers by which the fetch sessions of one connection were permitted. Owned by the connection's shard. */
final class SessionPermits {
    /** By session id, oldest first. A session without an entry is ended at its next fetch. */
    private final SequencedMap<Integer, Authorizer> bySession = new LinkedHashMap<>();

    void add(int sessionId, Authorizer authorizer) {
        bySession.put(sessionId, authorizer);
        if (bySession.size() > ConnectionFetches.MAX_SESSIONS)
            bySession.pollFirstEntry();
    }

    void remove(int sessionId) {
        bySession.remove(sessionId);
    }

    /** Returns whether a consumer began the session, and no ACL has changed since. */
    @SuppressWarnings("ReferenceEquality") // Each change of ACLs creates another authorizer.
    boolean isCurrent(int sessionId, Authorizer newest) {
        return bySession.get(sessionId) == newest;
    }
}
