package io.tidemark.cli.kafka.groups;

import io.tidemark.cli.Converters;
import io.tidemark.cli.groups.OffsetsCsv;
import io.tidemark.cli.groups.TopicSelection;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.LogOffsets;
import io.tidemark.common.admin.cluster.Position;
import io.tidemark.common.admin.groups.GroupOffsets;
import io.tidemark.common.admin.groups.StoredOffsets;
import io.tidemark.common.system.SystemClock;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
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

    boolean isFromFile() {
        return file != null;
    }

    /**
     * Returns the new offsets of a group.
     *
     * @param topics the values of {@code --topic}; empty for all topics in which the group has offsets
     */
    Map<TopicPartition, Long> offsets(StoredOffsets group, List<String> topics, LogOffsets log,
            PrintWriter err)
            throws CommandException {
        if (file != null)
            return nearest(log, read(file, group.group()), err);
        Map<TopicPartition, OffsetAndMetadata> committed = group.read();
        Collection<TopicPartition> partitions = topics.isEmpty() ? committed.keySet()
                : TopicSelection.partitions(group.clusterClient(), topics);
        if (shiftBy != null)
            return nearest(log, GroupOffsets.shifted(partitions, committed, shiftBy,
                    "--to-offset, --to-earliest and --to-latest set one"), err);
        Long offset = toOffset;
        if (offset != null)
            return nearest(log, partitions.stream().collect(Collectors.toMap(each -> each, _ -> offset)),
                    err);
        if (!toCurrent)
            return log.at(position(), partitions);
        Map<TopicPartition, Long> offsets = new HashMap<>(log.latest(partitions));
        committed.forEach((partition, current) -> offsets.replace(partition, current.offset()));
        return offsets;
    }

    private static Map<TopicPartition, Long> read(Path file, String group) throws CommandException {
        Map<TopicPartition, Long> offsets = OffsetsCsv.read(file, group).get(group);
        if (offsets == null)
            throw new CommandException("The file of --from-file has no offsets of the group '" + group + "'");
        return offsets;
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

    /** Replaces offsets outside of a log by the nearest one in it, with a warning, as Kafka's tool does. */
    private static Map<TopicPartition, Long> nearest(LogOffsets log, Map<TopicPartition, Long> offsets,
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
