package io.tidemark.cli.produce;

import io.tidemark.common.admin.cluster.ResourceSettings;
import io.tidemark.common.admin.records.MalformedLine;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.Wording;
import io.tidemark.common.port.Clock;
import java.time.Instant;
import java.util.Optional;
import org.apache.kafka.common.config.TopicConfig;
import org.jspecify.annotations.Nullable;

/**
 * Checks the timestamps that lines give. A timestamp in the wrong unit is refused. One that is only old gets a warning if
 * the topic's retention goes by timestamps alone, and so deletes the record within minutes.
 */
final class TimestampCheck {
    /** As seconds, these are the years 1973 to 5138; as milliseconds, 1970 to 1973. */
    private static final long MIN_SECONDS = 100_000_000L;
    private static final long MAX_SECONDS = 100_000_000_000L;
    private static final long MAX_MILLISECONDS = 1_000 * MAX_SECONDS;
    private static final String FROM_ARRIVAL = "retention.from.arrival.enable";
    private static final long FOREVER = Long.MAX_VALUE;

    private final Clock clock;
    private final boolean acceptsAny;
    private final boolean isReplaced;
    private final long retentionMs;
    private long expired;

    /** {@code topic} is empty if the user may not describe its configs. */
    TimestampCheck(ResourceSettings topic, boolean acceptsAny, Clock clock) {
        this.clock = clock;
        this.acceptsAny = acceptsAny;
        isReplaced = topic.text(TopicConfig.MESSAGE_TIMESTAMP_TYPE_CONFIG).equals("LogAppendTime");
        String retention = topic.get(TopicConfig.RETENTION_MS_CONFIG);
        boolean deletes = topic.text(TopicConfig.CLEANUP_POLICY_CONFIG)
                .contains(TopicConfig.CLEANUP_POLICY_DELETE);
        retentionMs = retention != null && deletes && !topic.text(FROM_ARRIVAL).equals("true")
                && Long.parseLong(retention) >= 0 ? Long.parseLong(retention) : FOREVER;
    }

    /** Returns a warning for the first record that is past retention; it continues a sentence as an error does. */
    Optional<String> check(@Nullable Long timestamp) throws MalformedLine {
        if (timestamp == null || isReplaced)
            return Optional.empty();
        if (!acceptsAny)
            requireMilliseconds(timestamp);
        if (clock.wallMs() - timestamp <= retentionMs || ++expired > 1)
            return Optional.empty();
        return Optional.of(
                "has a timestamp of %s, which is older than the topic's retention of %s: it may be deleted at once. "
                        .formatted(Instant.ofEpochMilli(timestamp),
                                Wording.duration(retentionMs))
                        + "Raise retention.ms, or leave the timestamp out");
    }

    private static void requireMilliseconds(long timestamp) throws MalformedLine {
        if (timestamp >= MIN_SECONDS && timestamp < MAX_SECONDS)
            throw new MalformedLine(
                    ("has the timestamp %d, which seems to be in seconds: as milliseconds it is %s. "
                            + "Write %d for %s, or add --any-timestamp").formatted(timestamp,
                                    Instant.ofEpochMilli(timestamp), timestamp * 1_000,
                                    Instant.ofEpochSecond(timestamp)));
        if (timestamp >= MAX_MILLISECONDS)
            throw new MalformedLine(
                    "has the timestamp " + timestamp + ", which seems to be in microseconds or "
                            + "nanoseconds. Write it in milliseconds, or add --any-timestamp");
    }

    /** Returns a sentence with the total, if the warning was about only the first of several records. */
    Optional<String> summary() {
        return expired < 2 ? Optional.empty()
                : Optional.of(ConsoleText.count(expired, "record")
                        + " are older than the retention, and may be deleted at once");
    }
}
