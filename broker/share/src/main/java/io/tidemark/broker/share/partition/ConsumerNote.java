package io.tidemark.broker.share.partition;

import java.util.Optional;
import java.util.OptionalInt;
import org.apache.kafka.common.utils.Utils;

/**
 * What a receiver over HTTP can add to an acknowledgement. Kafka's protocol has no fields for it.
 *
 * @param delayMs the pause of a released record, in the place of its group's
 * @param reason for the dead letter of a rejected record; may be empty
 */
public record ConsumerNote(OptionalInt delayMs, String reason) {
    public static final ConsumerNote NONE = new ConsumerNote(OptionalInt.empty(), "");

    /** The longest reason, in UTF-8. */
    public static final int MAX_REASON_BYTES = 1_000;

    /** Returns why it is refused, as a sentence; empty if it is not. */
    public Optional<String> problem(int longestDelayMs) {
        int delay = delayMs.orElse(0);
        if (delay < 0 || delay > longestDelayMs)
            return Optional.of("delay_ms is " + delay + ", but the brokers allow from 0 to " + longestDelayMs
                    + " (group.share.max.release.backoff.ms).");
        return Utils.utf8Length(reason) <= MAX_REASON_BYTES ? Optional.empty()
                : Optional.of("A reason may have at most " + MAX_REASON_BYTES + " bytes.");
    }
}
