package io.tidemark.broker.backup.restore;

import io.tidemark.broker.backup.job.LogGap;
import io.tidemark.broker.backup.job.StepResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The gaps that one broker finds in one step, with adjacent ones joined. Used by the thread of its job. */
final class LogGaps {
    /** A result names no more; the broker's log has all. */
    static final int MAX_NAMED = 1_000;

    private static final Logger LOG = LoggerFactory.getLogger(LogGaps.class);

    private final List<LogGap> named = new ArrayList<>();
    private final Set<String> topics = new TreeSet<>();

    /** Adds the gaps of one partition after the other, each in the order of the offsets. */
    void add(LogGap gap) {
        LOG.warn("Failed to read records for a restore: {}", describe(gap));
        topics.add(gap.getTopic());
        LogGap last = named.isEmpty() ? null : named.getLast();
        if (last != null && last.getTopic().equals(gap.getTopic())
                && last.getPartition() == gap.getPartition()
                && last.getEndOffset() >= gap.getBaseOffset() && gap.getAbortedCount() == 0)
            named.set(named.size() - 1, last.toBuilder().setEndOffset(gap.getEndOffset())
                    .setObjectCount(last.getObjectCount() + gap.getObjectCount()).build());
        else if (named.size() < MAX_NAMED)
            named.add(gap);
    }

    /** Adds intact offsets that a restore gives up after a gap. */
    void extend(TopicPartition partition, long baseOffset, long endOffset) {
        add(LogGap.newBuilder().setTopic(partition.topic()).setPartition(partition.partition())
                .setBaseOffset(baseOffset).setEndOffset(endOffset)
                .setCause("The abort markers of an earlier gap need these offsets.").build());
    }

    StepResult.Builder toResult() {
        return StepResult.newBuilder().addAllGaps(named).addAllDamagedTopics(topics);
    }

    static String describe(LogGap gap) {
        String others = gap.getObjectCount() > 1
                ? " It is the first of " + gap.getObjectCount() + " unreadable objects in this range." : "";
        String aborted = gap.getAbortedCount() == 0 ? ""
                : " The transactions that were open there are aborted (%d, with records from offset %d on)."
                        .formatted(gap.getAbortedCount(), gap.getAbortedFromOffset());
        return "%s-%d lacks the offsets %d to %d. %s%s%s".formatted(gap.getTopic(), gap.getPartition(),
                gap.getBaseOffset(), gap.getEndOffset() - 1, gap.getCause(), others, aborted);
    }
}
