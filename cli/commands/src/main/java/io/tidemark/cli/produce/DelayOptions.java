package io.tidemark.cli.produce;

import io.tidemark.cli.Converters;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.Position;
import io.tidemark.common.admin.schedules.ScheduleTopics;
import io.tidemark.common.admin.text.Durations;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.system.SystemRandomness;
import io.tidemark.common.wire.ScheduleHeaders;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options with which {@link ProduceCommand} schedules its records. */
final class DelayOptions {
    /** An earlier time is more likely in the wrong zone than meant, and its records could not be called back. */
    private static final long MAX_PAST_MS = 60_000;

    @Option(names = "--delay", paramLabel = "DURATION", converter = Converters.ToDuration.class, description = "Let the cluster append the records after this time, such as 10m.")
    private @Nullable Duration delay;

    @Option(names = "--at", paramLabel = "TIME", converter = ToFutureTime.class, description = "The same at a time, such as 2030-01-31T12:00 (UTC), 2030-01-31T12:00+01:00 or @1896091200.")
    private @Nullable Instant time;

    @Option(names = "--schedules", paramLabel = "TOPIC", description = "The topic with scheduler.enable that keeps them until then (default: the only one).")
    private @Nullable String topic;

    @Option(names = "--schedule-id", paramLabel = "ID", description = "The id of a single record's schedule, which replaces a pending one with that id (default: a new id).")
    private @Nullable String id;

    static final class ToFutureTime implements Converters.Parser<Instant> {
        @Override
        public Instant parse(String text) throws CommandException {
            if (Durations.isDuration(text))
                throw new CommandException("'" + text + "' is a duration; use --delay");
            if (!text.matches("@\\d+|\\d{4}-.*")
                    || !(Position.parse(text, SystemClock.INSTANCE) instanceof Position.AtTime(long timeMs)))
                throw new CommandException(
                        "'" + text + "' is no time such as 2030-01-31T12:00 or @1896091200");
            if (timeMs < SystemClock.INSTANCE.wallMs() - MAX_PAST_MS)
                throw new CommandException(
                        Instant.ofEpochMilli(timeMs) + " has passed; a time without a zone is in UTC");
            return Instant.ofEpochMilli(timeMs);
        }
    }

    boolean isGiven() {
        return delay != null || time != null;
    }

    /** Returns what is wrong with the combination of options; otherwise null. */
    @Nullable
    String problem() {
        if (delay != null && time != null)
            return "give either --delay or --at";
        return isGiven() || (topic == null && id == null) ? null
                : (topic != null ? "--schedules" : "--schedule-id") + " needs --delay or --at";
    }

    String topic(ClusterClient cluster) throws CommandException {
        return topic != null ? topic : ScheduleTopics.only(cluster, "with --schedules");
    }

    ScheduleEnvelope envelope(TopicDescription schedules) {
        Header due = time != null
                ? ScheduleEnvelope.header(ScheduleHeaders.EPOCH,
                        BigDecimal.valueOf(time.toEpochMilli(), 3).toPlainString())
                : ScheduleEnvelope.header(ScheduleHeaders.DELAY_MS,
                        Long.toString(Objects.requireNonNull(delay).toMillis()));
        return new ScheduleEnvelope(schedules.name(), schedules.partitions().size(), due, id,
                SystemRandomness.INSTANCE);
    }
}
