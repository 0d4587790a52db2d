package io.tidemark.controller.raft;

import com.alipay.sofa.jraft.util.NamedThreadFactory;
import com.alipay.sofa.jraft.util.ThreadPoolsFactory;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Configures the parts of JRaft that exist once per JVM, however many nodes there are, and that are far too large by
 * default. {@link #prepare} must be called before any other use of JRaft.
 */
final class RaftRuntime {
    /** The name of the one raft group. */
    static final String GROUP = "cluster-metadata";

    /** The size of the pool's queue. The pool must never reject a task of JRaft, since a closure would be lost. */
    private static final int MAX_WAITING_CLOSURES = 1 << 17;

    private static final int CLOSURE_THREADS = 2;
    private static final int KEEP_ALIVE_SECONDS = 30;
    private static final String PROCESSORS = "jraft.available_processors";

    private static final ThreadPoolExecutor CLOSURES;

    static {
        // JRaft sizes its pools by the number of processors; a controller commits only a few entries per second.
        if (System.getProperty(PROCESSORS) == null)
            System.setProperty(PROCESSORS, "1");
        CLOSURES = new ThreadPoolExecutor(CLOSURE_THREADS, Integer.MAX_VALUE,
                KEEP_ALIVE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(MAX_WAITING_CLOSURES),
                new NamedThreadFactory("raft-closure-", true));
        CLOSURES.allowCoreThreadTimeOut(true);
        ThreadPoolsFactory.registerThreadPool(GROUP, CLOSURES);
    }

    private RaftRuntime() {}

    /** Runs the static initializer at the first call. */
    static void prepare() {}

    /** Makes up for a thread of the pool that will wait for ever, so that other nodes of this JVM do not starve. */
    static void replaceThread() {
        CLOSURES.setCorePoolSize(CLOSURES.getCorePoolSize() + 1);
    }
}
