package io.tidemark.cli.groups;

import io.tidemark.cli.groups.TimeLag.NextRecord;
import io.tidemark.common.admin.text.ConsoleText;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** A group of any kind, as {@code groups describe} shows it. */
interface GroupView {
    /** The next record of each partition in which the group has an offset. */
    List<NextRecord> nextRecords();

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
    static String lag(long known, @Nullable String unavailable) {
        return (unavailable == null ? "" : "at least ") + ConsoleText.number(known);
    }

    /** Removes the slash that Kafka puts before an address. */
    static String address(String host) {
        return host.startsWith("/") ? host.substring(1) : host;
    }
}
