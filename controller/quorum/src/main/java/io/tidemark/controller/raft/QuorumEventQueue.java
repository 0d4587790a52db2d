package io.tidemark.controller.raft;

import io.tidemark.common.port.FaultHandler;
import io.tidemark.common.port.Shard;
import io.tidemark.controller.active.QuorumListener;
import io.tidemark.controller.active.QuorumListener.Committed;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes raft's events to the controller's shard, in order. The bytes of committed entries in the shard's queue are
 * bounded: {@link #publishCommitted} blocks until there is room. All other events are small and rare, and never block.
 * Safe on any thread, except that {@link #publishCommitted} must not be called on the shard itself.
 */
final class QuorumEventQueue {
    /** The maximum number of bytes of committed entries that the shard has not processed yet. */
    static final int MAX_WAITING_BYTES = 32 << 20;

    /** The overhead of an entry in addition to its bytes: its objects, and its part of the images. */
    static final int BYTES_PER_ENTRY = 512;

    /** How long to wait for the shard's last task before the raft node stops anyway, in milliseconds. */
    private static final int LAST_TASK_MS = 1_000;

    private static final Logger LOG = LoggerFactory.getLogger(QuorumEventQueue.class);

    private final Shard shard;
    private final FaultHandler faults;
    private final Semaphore availableBytes = new Semaphore(MAX_WAITING_BYTES);
    private volatile @Nullable QuorumListener listener;
    private volatile boolean closing;

    QuorumEventQueue(Shard shard, FaultHandler faults) {
        this.shard = shard;
        this.faults = faults;
    }

    /** Sets the listener; must be called before the first event. */
    void setListener(QuorumListener target) {
        listener = target;
    }

    /** The part of {@link #MAX_WAITING_BYTES} that an entry of this size takes. */
    static int weight(int entryBytes) {
        return Math.min(MAX_WAITING_BYTES, BYTES_PER_ENTRY + entryBytes);
    }

    /** Whether entries of that weight must wait for room. */
    boolean isFullFor(int weight) {
        return availableBytes.availablePermits() < weight;
    }

    /** Whether a thread is blocked because the shard does not keep up. */
    boolean isBlocking() {
        return availableBytes.hasQueuedThreads();
    }

    /** Passes committed entries on; blocks until the shard has processed enough of the earlier ones. */
    void publishCommitted(List<Committed> entries, int weight) {
        if (!closing)
            availableBytes.acquireUninterruptibly(weight);
        publish(target -> {
            availableBytes.release(weight);
            target.onCommitted(entries);
        });
    }

    /** Passes any other event on. */
    void publish(Consumer<QuorumListener> event) {
        QuorumListener to = listener;
        if (to == null)
            throw new IllegalStateException("the raft node was not started");
        try {
            shard.execute(() -> {
                if (!closing)
                    event.accept(to);
            });
        } catch (RejectedExecutionException e) {
            if (!closing)
                throw faults.handleFault("The controller's shard no longer accepts quorum events", e);
        }
    }

    /**
     * Stops passing events on and unblocks waiting threads. Blocks until the shard has completed the events that it
     * received before, or for {@link #LAST_TASK_MS}: after that the shard does not use the raft node any more.
     */
    void close() throws InterruptedException {
        closing = true;
        availableBytes.release(MAX_WAITING_BYTES);
        CountDownLatch completed = new CountDownLatch(1);
        try {
            shard.execute(completed::countDown);
        } catch (RejectedExecutionException ended) {
            return;
        }
        if (!completed.await(LAST_TASK_MS, TimeUnit.MILLISECONDS))
            LOG.warn("Timed out waiting for the controller's shard while stopping the raft node");
    }

    /** Whether the raft node is stopping and accepts no more proposals. */
    boolean isClosing() {
        return closing;
    }
}
