package io.tidemark.replication.fetch;

import io.tidemark.common.port.Shard;
import io.tidemark.replication.partition.Partition;
import io.tidemark.replication.request.FoundOffset;
import io.tidemark.replication.request.OffsetQuery;
import io.tidemark.replication.request.PendingFetch;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Repeats an offset query until the partition has a result. In a log of many segments that takes several turns of the
 * shard. If records must first be loaded, downloaded or repaired, the query waits like a fetch, and fails with REQUEST_TIMED_OUT
 * after its timeout (KIP-1075). Owned by the partition's shard.
 */
public final class OffsetLookup implements PendingFetch {
    private final Shard shard;
    private final Partition partition;
    private final OffsetQuery query;
    private final long timeoutMs;
    private final Consumer<FoundOffset> callback;

    /** Set once the lookup is registered with the partition. */
    private Shard.@Nullable Timer timeout;
    private boolean isScheduled;
    private boolean isDone;

    /** @param callback called once, on the shard */
    public OffsetLookup(Shard shard, Partition partition, OffsetQuery query, long timeoutMs,
            Consumer<FoundOffset> callback) {
        this.shard = shard;
        this.partition = partition;
        this.query = query;
        this.timeoutMs = timeoutMs;
        this.callback = callback;
    }

    public void start() {
        attempt();
    }

    private void attempt() {
        isScheduled = false;
        if (isDone)
            return;
        FoundOffset found = partition.findOffset(query);
        if (found.isSearchUnfinished()) {
            if (!scheduleAttempt())
                expire();
        } else if (found.isPending()) {
            await();
        } else {
            complete(found);
        }
    }

    private void await() {
        if (timeout != null)
            return;
        if (partition.addPendingFetch(this))
            timeout = shard.schedule(timeoutMs, this::expire);
        else
            expire();
    }

    /** If the shard's queue is full, a later call or the timeout ends the lookup. */
    @Override
    public void wake() {
        scheduleAttempt();
    }

    private boolean scheduleAttempt() {
        try {
            if (!isScheduled)
                shard.execute(this::attempt);
            isScheduled = true;
            return true;
        } catch (RejectedExecutionException full) {
            return false;
        }
    }

    private void expire() {
        complete(FoundOffset.failed(Errors.REQUEST_TIMED_OUT));
    }

    private void complete(FoundOffset result) {
        isDone = true;
        if (timeout != null) {
            timeout.cancel();
            partition.removePendingFetch(this);
        }
        callback.accept(result);
    }
}
