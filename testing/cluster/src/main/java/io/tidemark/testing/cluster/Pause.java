package io.tidemark.testing.cluster;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Sleeps while other processes run: the only place where tests may sleep. */
public final class Pause {
    private static final CountDownLatch NEVER = new CountDownLatch(1);

    private Pause() {}

    public static void ms(long ms) throws InterruptedException {
        if (NEVER.await(ms, TimeUnit.MILLISECONDS))
            throw new AssertionError();
    }
}
