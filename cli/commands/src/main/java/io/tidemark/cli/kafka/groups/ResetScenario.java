package io.tidemark.cli.kafka.groups;

import io.tidemark.cli.Converters;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.LogOffsets;
import io.tidemark.common.admin.cluster.Position;
import io.tidemark.common.system.SystemClock;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Where {@code --reset-offsets} sets a group: one of these options. */
final class ResetScenario {
    @Option(names = "--to-earliest", description = "To the oldest record.")
    private boolean toEarliest;

    @Option(names = "--to-latest", description = "To the end.")
    private boolean toLatest;

    @Option(names = "--to-current", description = "To the committed offset, and to the end where there is none.")
    private boolean toCurrent;

    @Option(names = "--to-offset", paramLabel = "OFFSET", description = "To an offset, or the nearest one in the log.")
    private @Nullable Long toOffset;

    @Option(names = "--to-datetime", paramLabel = "TIME", converter = Converters.ToPosition.class, description = "To the first record since a time, such as 2026-01-31T12:00:00.000; in UTC unless it ends with a zone.")
    private @Nullable Position toDatetime;

    @Option(names = "--by-duration", paramLabel = "DURATION", description = "To the first record of a time until now, such as PT1H30M or P7D.")
    private @Nullable Duration byDuration;

    @Option(names = "--shift-by", paramLabel = "N", description = "By a number of offsets, back if it is negative.")
    private @Nullable Long shiftBy;

    @Option(names = "--from-file", paramLabel = "FILE", description = "To the offsets of a file that --export has written.")
    private @Nullable Path file;

    /** The file of offsets; null for another scenario. */
    @Nullable
    Path file() {
        return file;
    }

    /** Returns the new offset of each partition. */
    Map<TopicPartition, Long> offsets(LogOffsets log, Collection<TopicPartition> partitions,
            Map<TopicPartition, OffsetAndMetadata> committed, PrintWriter err) throws CommandException {
        if (shiftBy != null)
            return nearest(log, shifted(partitions, committed, shiftBy), err);
        if (toOffset != null)
            return nearest(log, same(partitions, toOffset), err);
        if (!toCurrent)
            return log.at(position(), partitions);
        Map<TopicPartition, Long> offsets = new HashMap<>(log.latest(partitions));
        offsets.replaceAll((partition, end) -> {
            OffsetAndMetadata current = committed.get(partition);
            return current == null ? end : (Long) current.offset();
        });
        return offsets;
    }

    private static Map<TopicPartition, Long> same(Collection<TopicPartition> partitions, long offset) {
        return partitions.stream().collect(Collectors.toMap(each -> each, _ -> offset));
    }

    private Position position() throws CommandException {
        if (toDatetime != null && !(toDatetime instanceof Position.AtTime))
            throw new CommandException("--to-datetime takes a time such as 2026-01-31T12:00:00.000, "
                    + "or milliseconds since 1970 after an @");
        if (toDatetime != null)
            return toDatetime;
        if (byDuration != null)
            return new Position.AtTime(SystemClock.INSTANCE.wallMs() - byDuration.toMillis());
        if (toEarliest)
            return Position.End.EARLIEST;
        if (toLatest)
            return Position.End.LATEST;
        throw new IllegalStateException("No position");
    }

    /** Adds a number to the committed offsets. */
    static Map<TopicPartition, Long> shifted(Collection<TopicPartition> partitions,
            Map<TopicPartition, OffsetAndMetadata> committed, long by) throws CommandException {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        for (TopicPartition partition : partitions) {
            OffsetAndMetadata current = committed.get(partition);
            if (current == null)
                throw new CommandException("The group has no offset in " + partition
                        + " that could be shifted; --to-offset, --to-earliest and --to-latest set one");
            offsets.put(partition, current.offset() + Math.min(by, Long.MAX_VALUE - current.offset()));
        }
        return offsets;
    }

    /** Replaces offsets outside of a log by the nearest one in it, with a warning, as Kafka's tool does. */
    static Map<TopicPartition, Long> nearest(LogOffsets log, Map<TopicPartition, Long> offsets,
            PrintWriter err)
            throws CommandException {
        Map<TopicPartition, Long> nearest = log.nearest(offsets);
        nearest.forEach((partition, offset) -> {
            if (!offset.equals(offsets.get(partition)))
                err.println("Warning: offset %d is outside of %s; the new offset is %d"
                        .formatted(offsets.get(partition), partition, offset));
        });
        return nearest;
    }
}
