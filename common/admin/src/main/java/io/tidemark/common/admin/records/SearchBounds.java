package io.tidemark.common.admin.records;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.AvailableOffsets;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.LogOffsets;
import io.tidemark.common.admin.cluster.Position;
import io.tidemark.common.admin.records.SearchCursor.Span;
import io.tidemark.common.admin.text.ConsoleText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/** Where a search begins and ends; {@code until} itself is left out. */
public record SearchBounds(Position from, Position until, boolean isNewestFirst, IsolationLevel isolation) {
    /**
     * Looks up the offsets.
     *
     * @param notes receives what they leave out
     */
    public SearchCursor resolve(ClusterClient cluster, TopicDescription topic,
            List<TopicPartition> partitions, Consumer<String> notes) throws CommandException {
        from.requireNotAfter(until);
        AvailableOffsets written = new LogOffsets(cluster).available(partitions, OffsetSpec.latest());
        Optional.ofNullable(written.problem()).ifPresent(notes);
        LogOffsets offsets = new LogOffsets(cluster, isolation);
        Set<TopicPartition> available = written.offsets().keySet();
        Map<TopicPartition, Long> starts = offsets.at(from, available);
        Map<TopicPartition, Long> ends = offsets.at(until, available);
        List<Span> spans = new ArrayList<>();
        long later = 0;
        for (TopicPartition each : partitions.stream().filter(available::contains).toList()) {
            long start = Objects.requireNonNull(starts.get(each));
            long end = Math.max(start, Objects.requireNonNull(ends.get(each)));
            spans.add(isNewestFirst ? Span.of(each.partition(), end, start)
                    : Span.of(each.partition(), start, end));
            later += Math.max(0, Objects.requireNonNull(written.offsets().get(each)) - end);
        }
        if (later > 0 && until == Position.End.LATEST)
            notes.accept("The range ends before an open transaction, which leaves out "
                    + ConsoleText.count(later, "offset"));
        if (later > 0 && until instanceof Position.AtTime)
            notes.accept("The range ends at each partition's first record of that time; the "
                    + ConsoleText.count(later, "offset") + " from there on may have older timestamps too");
        return new SearchCursor(topic.topicId(), spans, written.missing().size());
    }
}
