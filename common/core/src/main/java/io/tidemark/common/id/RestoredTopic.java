package io.tidemark.common.id;

import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;

/**
 * Asks CreateTopics for a topic that continues one in remote storage. It is sent as the config {@link #CONFIG}, which is
 * not stored.
 *
 * @param topicId the id under which the records are stored
 * @param leaderEpoch the first leader epoch of all partitions; later than any that the topic has had
 * @param originalName the name under which the records are stored; empty if the topic still has it
 */
public record RestoredTopic(Uuid topicId, int leaderEpoch, String originalName) {
    public static final String CONFIG = "remote.storage.restore";

    /** By how many leader epochs a restored topic begins after the last known one: elections may not have been stored. */
    public static final int EPOCH_GAP = 1_000;

    private static final Pattern TEXT = Pattern
            .compile("([A-Za-z0-9_-]{22}):([1-9][0-9]{0,8})(?::(.+))?");

    /** Reads {@code TOPICID:LEADEREPOCH[:NAME]}; returns nothing for another text, or an id that Kafka reserves. */
    public static Optional<RestoredTopic> parse(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches())
            return Optional.empty();
        Uuid id = Uuid.fromString(parts.group(1));
        String name = Objects.requireNonNullElse(parts.group(3), "");
        return id.getMostSignificantBits() == 0 || !(name.isEmpty() || Topic.isValid(name)) ? Optional.empty()
                : Optional.of(new RestoredTopic(id, Integer.parseInt(parts.group(2)), name));
    }

    /** Returns whether two leader epochs of a partition are so far apart that a restore lies between them. */
    public static boolean isBetween(int earlierEpoch, int laterEpoch) {
        return laterEpoch - earlierEpoch >= EPOCH_GAP / 2;
    }

    /** The value of the config. */
    @Override
    public String toString() {
        return topicId + ":" + leaderEpoch + (originalName.isEmpty() ? "" : ":" + originalName);
    }
}
