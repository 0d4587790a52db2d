package io.tidemark.common.audit;

import java.util.Optional;

/**
 * The place of an event among the changes of the metadata. A recovery of the quorum may use a sequence again, but in a
 * later epoch.
 *
 * @param epoch of the controller that has made the change
 */
public record AuditPosition(int epoch, long sequence) {
    /** Before the first event of a cluster. */
    public static final AuditPosition NONE = new AuditPosition(0, -1);

    /** Parses the result of {@link #toString}. */
    public static Optional<AuditPosition> parse(String text) {
        try {
            int dash = text.indexOf('-');
            return Optional.of(new AuditPosition(Integer.parseInt(text.substring(0, Math.max(0, dash))),
                    Long.parseLong(text.substring(dash + 1))));
        } catch (NumberFormatException _) {
            return Optional.empty();
        }
    }

    public boolean isAfter(AuditPosition other) {
        return epoch == other.epoch ? sequence > other.sequence : epoch > other.epoch;
    }

    /** Returns the id of the event. */
    @Override
    public String toString() {
        return epoch + "-" + sequence;
    }
}
