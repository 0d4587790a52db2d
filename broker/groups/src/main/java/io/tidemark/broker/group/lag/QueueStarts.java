package io.tidemark.broker.group.lag;

import io.tidemark.broker.group.share.PartitionCalls;
import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.ShareStateStore.SummaryResult;
import io.tidemark.broker.share.ShareStateStore.SummaryResult.Summary;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * How far share groups have come, as the coordinators of their states last said. Each page asks them again and waits
 * briefly. A state that does not arrive keeps its last value: without its coordinator, a queue makes no progress
 * either. Owned by the thread of the metrics.
 */
final class QueueStarts {
    /** The longest that a page waits for the states. */
    static final int WAIT_MS = 500;

    private static final Logger LOG = LoggerFactory.getLogger(QueueStarts.class);

    private final BiConsumer<SharePartitionId, Consumer<SummaryResult>> summarize;

    /** Written by the threads that receive the states. */
    private final Map<SharePartitionId, Summary> newest = new ConcurrentHashMap<>();

    /** Open while a round of requests runs; there is one at a time. */
    private CountDownLatch round = new CountDownLatch(0);

    /** @param summarize reads one state, and calls back on any thread */
    QueueStarts(BiConsumer<SharePartitionId, Consumer<SummaryResult>> summarize) {
        this.summarize = summarize;
    }

    /** Returns the states of these partitions that are known. */
    Map<SharePartitionId, Summary> read(List<SharePartitionId> partitions) throws InterruptedException {
        newest.keySet().retainAll(new HashSet<>(partitions));
        if (round.getCount() == 0) {
            CountDownLatch next = new CountDownLatch(1);
            new PartitionCalls<SummaryResult>(partitions, this::ask, _ -> next.countDown()).run();
            round = next;
            if (!next.await(WAIT_MS, TimeUnit.MILLISECONDS))
                LOG.debug("Not all of {} share states arrived within {} ms", partitions.size(), WAIT_MS);
        }
        return Map.copyOf(newest);
    }

    private void ask(SharePartitionId partition, Consumer<SummaryResult> callback) {
        summarize.accept(partition, result -> {
            if (result instanceof Summary summary)
                newest.put(partition, summary);
            callback.accept(result);
        });
    }
}
