package io.tidemark.broker.group.classic;

import io.tidemark.common.text.Printable;
import org.jspecify.annotations.Nullable;

/**
 * The reason for a rebalance, for the broker's log; a part of it comes from the client (KIP-800). It is formatted only
 * when it is logged, as one line of bounded length: of many members that join, only the first one makes its group leave
 * a generation.
 *
 * @param what the event
 * @param memberId of the member; empty if the event concerns the whole group
 * @param clientReason the reason that the client gave
 */
public record RebalanceReason(String what, String memberId, @Nullable String clientReason) {
    private static final int MAX_LENGTH = 255;

    /** An event that concerns the whole group, or just a text that needs the same formatting. */
    public RebalanceReason(String what) {
        this(what, "", null);
    }

    @Override
    public String toString() {
        String who = memberId.isEmpty() ? "" : ": " + memberId;
        String words = clientReason == null || clientReason.isEmpty() ? "" : " (" + clientReason + ")";
        String line = Printable.of(what + who + words);
        return line.length() <= MAX_LENGTH ? line : line.substring(0, MAX_LENGTH);
    }
}
