package io.tidemark.broker.rest.read;

import io.tidemark.broker.rest.call.RestCall;
import io.tidemark.broker.rest.call.RestError;
import io.tidemark.broker.rest.client.TopicRoute;
import java.util.List;
import java.util.stream.IntStream;

/** The partitions that a call reads, both ends included. Only the first one must exist; others may be added later. */
record PartitionRange(int first, int last) {
    static final PartitionRange ALL = new PartitionRange(0, Integer.MAX_VALUE);
    /** The id of each event has the offsets of all of them, and must fit into a header. */
    static final int MAX_PARTITIONS = 1_024;

    /** Parses {@code FIRST-LAST}, or one number. */
    static PartitionRange parse(String text) {
        String[] ends = text.split("-", 2);
        long first = RestCall.number("The first of the partitions", ends[0], 0, Integer.MAX_VALUE);
        long last = RestCall.number("The last of the partitions", ends[ends.length - 1], first,
                Integer.MAX_VALUE);
        return new PartitionRange((int) first, (int) last);
    }

    /** Returns those that a topic has. */
    List<Integer> in(TopicRoute route) {
        int from = route.partition(first).partitionIndex();
        int to = Math.min(last, route.partitions().size() - 1);
        if (to - from >= MAX_PARTITIONS)
            throw RestError.malformed(
                    "A stream has at most %d partitions. Open several, such as one with partitions=%d-%d."
                            .formatted(MAX_PARTITIONS, from, from + MAX_PARTITIONS - 1));
        return IntStream.rangeClosed(from, to).boxed().toList();
    }
}
