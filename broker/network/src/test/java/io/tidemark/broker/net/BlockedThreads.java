package io.tidemark.broker.net;

import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;

/** Keeps threads from running their tasks, as a hung disk would. */
public final class BlockedThreads {
    private final Semaphore mayContinue = new Semaphore(0);
    private int count;

    /** Returns when one more thread of the executor is blocked. */
    public void blockOneOf(Executor executor) {
        Semaphore blocked = new Semaphore(0);
        executor.execute(() -> {
            blocked.release();
            mayContinue.acquireUninterruptibly();
        });
        blocked.acquireUninterruptibly();
        count++;
    }

    public void releaseAll() {
        mayContinue.release(count);
        count = 0;
    }
}
