package io.tidemark.broker.node;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells a stopping broker when nothing uses its logs any more. A flush or a truncation may still wait for a slow disk, and its
 * log must neither be closed nor marked as cleanly shut down meanwhile.
 */
final class LogRelease {
    /** Logs are usually released at once. After this time, the other parts of the broker stop meanwhile. */
    static final long USUAL_MS = 5_000;

    /** The further wait before the logs are left to the next start's recovery. */
    static final long TIMEOUT_MS = StopBudget.LOGS_MS;

    private static final Logger LOG = LoggerFactory.getLogger(LogRelease.class);

    private final CountDownLatch released = new CountDownLatch(1);
    private final CountDownLatch responsive;

    LogRelease(int shards) {
        responsive = new CountDownLatch(shards);
    }

    /** Called by each shard once it has told its replicas to stop. */
    void onShardStopping() {
        responsive.countDown();
    }

    void onReleased() {
        released.countDown();
    }

    /** Returns whether the logs are released within a time. */
    boolean isReleasedWithin(long timeoutMs) throws InterruptedException {
        return released.await(timeoutMs, TimeUnit.MILLISECONDS);
    }

    /** As {@link #isReleasedWithin}, but does not wait for a stuck shard, and logs the wait. */
    boolean awaitDisks(long timeoutMs) throws InterruptedException {
        if (isReleasedWithin(0))
            return true;
        if (responsive.getCount() == 0) {
            LOG.info("Waiting up to {} ms for the disks to complete the work on the logs", timeoutMs);
            if (isReleasedWithin(timeoutMs))
                return true;
        }
        LOG.warn("Stopping although logs are still in use; the next start will recover them");
        return false;
    }
}
