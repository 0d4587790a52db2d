package io.tidemark.broker.group.member;

import java.util.HashMap;
import java.util.Map;

/**
 * What the members of a group have said in their requests.
 *
 * @param <T> what a member can have, such as a set of partitions
 */
public final class MemberReports<T> {
    private final Map<String, Integer> epochs = new HashMap<>();
    private final Map<String, T> owned = new HashMap<>();

    /** Notes the epoch in a member's request; 0 if it joins again. */
    public void confirm(String memberId, int epoch) {
        epochs.put(memberId, epoch);
    }

    /**
     * Whether a member has named this epoch last. If it is its present one, the member has received it, so a request with
     * the one before was sent earlier and arrives late, such as on a connection that the client has given up. What it
     * says of the member's partitions is no longer true.
     */
    public boolean isConfirmed(String memberId, int epoch) {
        return epochs.getOrDefault(memberId, 0) == epoch;
    }

    /** Notes what a member says it has. */
    public void report(String memberId, T all) {
        owned.put(memberId, all);
    }

    /** Whether a member has said that it has just this; until then it may not have heard of it. */
    public boolean hasReported(String memberId, T all) {
        return all.equals(owned.get(memberId));
    }

    /**
     * Notes that a member should have something else from now on. What it has said before does not count any more, even if
     * it is the same: the member may be about to take what an earlier response has given it.
     */
    public void expectReport(String memberId) {
        owned.remove(memberId);
    }

    /** Forgets a member whose session has ended. */
    public void forget(String memberId) {
        epochs.remove(memberId);
        owned.remove(memberId);
    }
}
