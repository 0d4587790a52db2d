package io.tidemark.controller.sim;

import java.util.List;

/** The messages between raft nodes. Each may be lost, duplicated, delayed and reordered. */
sealed interface RaftMessage {
    int from();

    /** Returns the sender's term; of a pre-vote the term that it would begin. */
    int term();

    /** Requests a vote; with {@code isPre} a pre-vote, which is not binding. */
    record VoteRequest(int from, int term, boolean isPre, long lastIndex, int lastTerm)
            implements
                RaftMessage {}

    record VoteResponse(int from, int term, boolean isPre, boolean granted) implements RaftMessage {}

    record AppendRequest(int from, int term, long prevIndex, int prevTerm, List<RaftEntry> entries,
            long commitIndex) implements RaftMessage {
        long lastIndex() {
            return prevIndex + entries.size();
        }
    }

    /** {@code index}: the last index at which both logs match; without a match, the last one that is known to match. */
    record AppendResponse(int from, int term, boolean matches, long index) implements RaftMessage {}

    record SnapshotRequest(int from, int term, RaftSnapshot snapshot) implements RaftMessage {}

    /** The leader transfers its leadership: the receiver starts an election at once. */
    record TimeoutNow(int from, int term) implements RaftMessage {}
}
