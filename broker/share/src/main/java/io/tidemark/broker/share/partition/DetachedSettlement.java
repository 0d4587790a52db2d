package io.tidemark.broker.share.partition;

import io.tidemark.broker.api.FanOut;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;

/**
 * Acknowledges records that one of the {@link DetachedLocks} holds in one partition. Unlike a session's, each record has a
 * result of its own, and NONE always means that this lock has held it. Used on the partition's shard.
 */
public record DetachedSettlement(ShardSharePartitions on, String groupId, TopicIdPartition partition,
        long owner, AcknowledgeType type) {

    /** Calls back once, on the shard, with the result for each offset. */
    public void apply(SortedSet<Long> offsets, Consumer<LongFunction<Errors>> done) {
        // A session's acknowledgement below the start offset would be confirmed without effect.
        long startOffset = startOffset();
        List<Long> inFlight = offsets.stream().filter(each -> each >= startOffset).toList();
        acknowledge(inFlight, error -> {
            if (error == Errors.INVALID_RECORD_STATE && inFlight.size() > 1)
                acknowledgeEach(inFlight, done);
            else
                done.accept(offset -> offset < startOffset ? Errors.INVALID_RECORD_STATE : error);
        });
    }

    private long startOffset() {
        long[] found = {0};
        on.forEachOpen(groupId, List.of(partition), each -> found[0] = each.startOffset());
        return found[0];
    }

    /** Goes backwards, so that the start offset does not pass a record before its turn. */
    private void acknowledgeEach(List<Long> offsets, Consumer<LongFunction<Errors>> done) {
        FanOut.<Long, Errors>run(offsets.reversed(), (offset, result) -> acknowledge(List.of(offset), result),
                results -> done.accept(offset -> {
                    int index = Collections.binarySearch(offsets, offset);
                    return index < 0 ? Errors.INVALID_RECORD_STATE : results.reversed().get(index);
                }));
    }

    /** A new leader takes a record that it has not given out yet for an invalid request. */
    private void acknowledge(List<Long> offsets, Consumer<Errors> callback) {
        on.acknowledge(groupId, owner, partition,
                offsets.stream().map(each -> new Acknowledgement(each, each, type)).toList(),
                error -> callback
                        .accept(error == Errors.INVALID_REQUEST ? Errors.INVALID_RECORD_STATE : error));
    }
}
