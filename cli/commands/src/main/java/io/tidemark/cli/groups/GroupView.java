package io.tidemark.cli.groups;

import io.tidemark.cli.groups.TimeLag.NextRecord;
import io.tidemark.common.admin.groups.ReadPosition;
import io.tidemark.common.admin.groups.TotalLag;
import io.tidemark.common.admin.text.ConsoleText;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** A group of any kind, as {@code groups describe} shows it. */
interface GroupView {
    /** The positions in the partitions that the group holds or has an offset in, without their ages. */
    List<ReadPosition> positions();

    /** The next record of each partition whose lag is known. */
    default List<NextRecord> nextRecords() {
        return positions().stream().filter(each -> each.end().isPresent())
                .flatMap(each -> each.lag().map(lag -> new NextRecord(each.partition(), each.offset(), lag))
                        .stream())
                .toList();
    }

    default TotalLag totalLag() {
        return TotalLag.of(positions());
    }

    /**
     * Prints the group for people.
     *
     * @param agesMs the age of the next record in each partition; empty if it was not read
     */
    void print(PrintWriter out, Map<TopicPartition, Long> agesMs);

    /** Returns the group for {@code --json}, with the same ages as {@link #print}. */
    Record json(Map<TopicPartition, Long> agesMs);

    /** A sentence about what is missing in the output; null if it is complete. */
    default @Nullable String problem() {
        return null;
    }

    /** A sentence about the partitions whose lag is unknown; null if there are none. */
    @Nullable
    String unavailable();

    /** Formats the lag of a group, which is a lower bound if partitions are unavailable. */
    default String lagText() {
        return unavailable() == null ? totalLag().text()
                : "at least " + ConsoleText.number(totalLag().lowerBound());
    }

    /** Returns the cell of a table for the lag; null if that is unknown. */
    static @Nullable Object lagCell(ReadPosition position) {
        return position.uncommittedLag() > 0 ? position.qualifier() + position.uncommittedLag()
                : position.lag().orElse(null);
    }

    /** Returns the cell of a table for the age of the next record; null if that is unknown. */
    static @Nullable String ageCell(ReadPosition position, Map<TopicPartition, Long> agesMs) {
        Long ageMs = agesMs.get(position.partition());
        return ageMs == null ? null : position.qualifier() + TimeLag.text(ageMs);
    }

    /** Removes the slash that Kafka puts before an address. */
    static String address(String host) {
        return host.startsWith("/") ? host.substring(1) : host;
    }
}
