package io.tidemark.cli.produce;

import io.tidemark.common.admin.cluster.ResourceSettings;
import io.tidemark.common.admin.records.MalformedLine;
import java.time.Instant;
import org.apache.kafka.common.config.TopicConfig;
import org.jspecify.annotations.Nullable;

/** Refuses a timestamp in the wrong unit, which a broker would store as a time in 1970. */
final class TimestampCheck {
    /** As seconds, these are the years 1973 to 5138; as milliseconds, 1970 to 1973. */
    private static final long MIN_SECONDS = 100_000_000L;
    private static final long MAX_SECONDS = 100_000_000_000L;
    private static final long MAX_MILLISECONDS = 1_000 * MAX_SECONDS;

    private final boolean acceptsAny;

    /** {@code topic} is empty if the user may not describe its configs. */
    TimestampCheck(ResourceSettings topic, boolean acceptsAny) {
        this.acceptsAny = acceptsAny
                || topic.text(TopicConfig.MESSAGE_TIMESTAMP_TYPE_CONFIG).equals("LogAppendTime");
    }

    void check(@Nullable Long timestamp) throws MalformedLine {
        if (timestamp != null && !acceptsAny)
            requireMilliseconds(timestamp);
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
}
