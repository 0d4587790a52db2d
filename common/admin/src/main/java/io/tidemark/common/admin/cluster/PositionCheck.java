package io.tidemark.common.admin.cluster;

import io.tidemark.common.admin.CommandException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.TopicPartition;

/**
 * Refuses positions beyond the end of a log, for commands that delete or skip the records before a position. To take the
 * end instead would turn a timestamp, or an offset of another partition, into "all records".
 */
final class PositionCheck {
    /** How far the clock of the operator's machine may be behind. */
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(1);

    private static final String FOR_ALL = "'latest' stands for the end of each partition";

    private PositionCheck() {}

    /**
     * Fails if an offset is beyond the end of its log. An empty log has nothing to lose, and passes as long as another
     * one has its offset.
     */
    static void requireInLogs(Map<TopicPartition, Long> offsets, Map<TopicPartition, Long> starts,
            Map<TopicPartition, Long> ends) throws CommandException {
        List<TopicPartition> beyond = offsets.keySet().stream()
                .filter(each -> of(offsets, each) > of(ends, each))
                .sorted(TopicPartitions.BY_NAME)
                .toList();
        boolean isBeyondAll = beyond.size() == offsets.size();
        for (TopicPartition each : beyond) {
            if (isBeyondAll || of(starts, each) < of(ends, each))
                throw new CommandException("Offset %d is beyond the end of %s, which is %d; %s".formatted(
                        of(offsets, each), each, of(ends, each), remedy(of(offsets, each), isBeyondAll)));
        }
    }

    /** Fails if a time is in the future. */
    static void requirePast(long timestampMs, long nowMs) throws CommandException {
        if (timestampMs - nowMs > CLOCK_SKEW.toMillis())
            throw new CommandException("%s is in the future, it is now %s; %s".formatted(
                    Instant.ofEpochMilli(timestampMs), Instant.ofEpochSecond(nowMs / 1_000), FOR_ALL));
    }

    private static String remedy(long offset, boolean isBeyondAll) {
        String digits = Long.toString(offset);
        if (!isBeyondAll)
            return "each partition has its own offsets: select those that you mean";
        if (digits.matches("[12](\\d{9}|\\d{12})"))
            return "for the time %s write @%s".formatted(
                    digits.length() == 10 ? Instant.ofEpochSecond(offset) : Instant.ofEpochMilli(offset),
                    digits);
        if (digits.matches("20\\d\\d(0[1-9]|1[0-2])[0-3]\\d"))
            return "for a date write " + digits.replaceFirst("(....)(..)(..)", "$1-$2-$3");
        return FOR_ALL;
    }

    private static long of(Map<TopicPartition, Long> offsets, TopicPartition partition) {
        return Objects.requireNonNull(offsets.get(partition));
    }
}
