package io.tidemark.controller.sim;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A raft node's persistent state: term, vote, snapshot, log. */
final class RaftStore {
    static final int NOBODY = -1;

    private final List<RaftEntry> entries = new ArrayList<>();
    private long prevIndex;
    private int prevTerm;
    private int term;
    private int votedFor = NOBODY;
    private @Nullable RaftSnapshot snapshot;

    int term() {
        return term;
    }

    int votedFor() {
        return votedFor;
    }

    void beginTerm(int next) {
        if (next <= term)
            throw new IllegalStateException("the term would go from " + term + " to " + next);
        term = next;
        votedFor = NOBODY;
    }

    void vote(int candidate) {
        if (votedFor != NOBODY && votedFor != candidate)
            throw new IllegalStateException("a second vote in term " + term);
        votedFor = candidate;
    }

    @Nullable
    RaftSnapshot snapshot() {
        return snapshot;
    }

    long lastIndex() {
        return prevIndex + entries.size();
    }

    /** Returns the index before the first entry that is left. */
    long prevIndex() {
        return prevIndex;
    }

    int lastTerm() {
        return termAt(lastIndex());
    }

    /** Returns whether the term of an index is known; it is not for entries that a snapshot has replaced. */
    boolean knows(long index) {
        return index >= prevIndex && index <= lastIndex();
    }

    int termAt(long index) {
        return index == prevIndex ? prevTerm : entry(index).term();
    }

    RaftEntry entry(long index) {
        return entries.get((int) (index - prevIndex - 1));
    }

    /** Returns entries from an index on, at most {@code max}. */
    List<RaftEntry> entries(long from, int max) {
        int begin = (int) (from - prevIndex - 1);
        return List.copyOf(entries.subList(begin, Math.min(entries.size(), begin + max)));
    }

    void append(RaftEntry entry) {
        entries.add(entry);
    }

    void truncateAfter(long index) {
        entries.subList((int) (index - prevIndex), entries.size()).clear();
    }

    /** Stores a snapshot of the applied entries, and truncates the log up to the previous snapshot, as JRaft does. */
    void snapshotTaken(RaftSnapshot taken) {
        RaftSnapshot before = snapshot;
        if (before != null && before.index() > prevIndex) {
            int kept = termAt(before.index());
            entries.subList(0, (int) (before.index() - prevIndex)).clear();
            prevIndex = before.index();
            prevTerm = kept;
        }
        snapshot = taken;
    }

    /** Stores a leader's snapshot, and drops the log up to it, or all of it if it does not match. */
    void snapshotInstalled(RaftSnapshot theirs) {
        boolean goesOn = theirs.index() <= lastIndex() && knows(theirs.index())
                && termAt(theirs.index()) == theirs.term();
        if (goesOn)
            entries.subList(0, (int) (theirs.index() - prevIndex)).clear();
        else
            entries.clear();
        prevIndex = theirs.index();
        prevTerm = theirs.term();
        snapshot = theirs;
    }
}
