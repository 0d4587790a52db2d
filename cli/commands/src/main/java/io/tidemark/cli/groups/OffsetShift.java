package io.tidemark.cli.groups;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.LogOffsets;
import io.tidemark.common.admin.cluster.TopicPartitions;
import io.tidemark.common.admin.text.ConsoleText;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * Moves committed offsets by a number of records. Partitions differ in length, so a shift may stop at the ends of some
 * logs, which is reported. One that fits into none and would skip the whole backlog is refused.
 *
 * @param by negative to go back
 */
record OffsetShift(long by) {
    private record Move(long from, long wanted, long to) {}

    /**
     * Returns the new offsets.
     *
     * @param notices gets a line for each partition that does not move as requested
     */
    Map<TopicPartition, Long> apply(LogOffsets log, List<TopicPartition> partitions,
            Map<TopicPartition, OffsetAndMetadata> committed, Consumer<String> notices)
            throws CommandException {
        Map<TopicPartition, Long> wanted = new HashMap<>();
        for (TopicPartition each : partitions) {
            OffsetAndMetadata from = committed.get(each);
            if (from == null)
                throw new CommandException(
                        "The group has no offset in " + each + " that could be shifted; --to sets one");
            wanted.put(each, from.offset() + Math.min(by, Long.MAX_VALUE - from.offset()));
        }
        Map<TopicPartition, Long> reached = log.nearest(wanted);
        Map<TopicPartition, Move> moves = new LinkedHashMap<>();
        partitions.stream()
                .sorted(TopicPartitions.BY_NAME)
                .forEach(each -> moves.put(each,
                        new Move(Objects.requireNonNull(committed.get(each)).offset(),
                                Objects.requireNonNull(wanted.get(each)),
                                Objects.requireNonNull(reached.get(each)))));
        requireRoom(moves);
        moves.forEach((partition, move) -> {
            if (move.to() != move.wanted())
                notices.accept("%s moves by %d instead of %d: its log %s at offset %d".formatted(partition,
                        move.to() - move.from(), by, move.to() < move.wanted() ? "ends" : "starts",
                        move.to()));
        });
        return reached;
    }

    private void requireRoom(Map<TopicPartition, Move> moves) throws CommandException {
        if (moves.values().stream().anyMatch(each -> each.wanted() <= each.to()))
            return;
        Map.Entry<TopicPartition, Long> longest = moves.entrySet().stream()
                .map(each -> Map.entry(each.getKey(), each.getValue().to() - each.getValue().from()))
                .max(Map.Entry.comparingByValue()).orElseThrow();
        if (longest.getValue() > 0)
            throw new CommandException(
                    "A shift by %d goes beyond the end of each partition: the largest lag is %s, in %s; --to latest skips all records"
                            .formatted(by, ConsoleText.count(longest.getValue(), "record"),
                                    longest.getKey()));
    }
}
