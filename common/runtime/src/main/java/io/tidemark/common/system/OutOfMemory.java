package io.tidemark.common.system;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends a node that is out of memory, since the error may have left any state half changed. The launcher has the JVM do
 * that for the heap and the metaspace, before any code can catch the error. This class does it for the errors that the
 * JVM does not see, those of direct memory and threads. Safe on any thread.
 */
public final class OutOfMemory {
    /** The exit status of the process, which is that of {@code -XX:+ExitOnOutOfMemoryError}. */
    public static final int EXIT_STATUS = 3;

    /** What to do about a full heap. */
    public static final String HEAP_REMEDY = "Give the node more memory or a larger heap (-Xmx in TIDEMARK_OPTS), or "
            + "lower its memory.budget.* keys";

    /** Causes can form a cycle. */
    private static final int MAX_CAUSES = 16;

    private static final Logger LOG = LoggerFactory.getLogger(OutOfMemory.class);

    private OutOfMemory() {}

    /** Returns the error that is this failure or one of its causes, if there is one. */
    static @Nullable OutOfMemoryError find(@Nullable Throwable failure) {
        Throwable cause = failure;
        for (int depth = 0; cause != null && depth < MAX_CAUSES; depth++) {
            if (cause instanceof OutOfMemoryError error)
                return error;
            cause = cause.getCause();
        }
        return null;
    }

    /**
     * Reports a lack of memory as if it had not been caught; ignores any other failure. For places that are given all
     * failures, such as a channel's handler. In a node it then does not return.
     */
    public static void escalate(@Nullable Throwable failure) {
        OutOfMemoryError error = find(failure);
        if (error == null)
            return;
        Thread thread = Thread.currentThread();
        thread.getUncaughtExceptionHandler().uncaughtException(thread, error);
    }

    /** Halts the process if a lack of memory has caused this failure. */
    public static void haltIfCauseOf(@Nullable Throwable failure) {
        OutOfMemoryError error = find(failure);
        if (error != null)
            halt(String.valueOf(error.getMessage()), remedy(String.valueOf(error.getMessage())));
    }

    /** Logs cause and remedy, and halts the process without shutdown hooks: they might write. */
    public static void halt(String cause, String remedy) {
        try {
            LOG.error("Out of memory, halting: {}. {}.", cause, remedy);
        } finally {
            Runtime.getRuntime().halt(EXIT_STATUS);
        }
    }

    static String remedy(String cause) {
        if (cause.contains("direct"))
            return "Raise -XX:MaxDirectMemorySize in TIDEMARK_OPTS, or lower queued.max.request.bytes or num.shards";
        if (cause.contains("thread"))
            return "Raise the limit on threads (ulimit -u, systemd's TasksMax, a container's pids limit), or lower "
                    + "num.shards or num.disk.threads";
        if (cause.contains("heap"))
            return HEAP_REMEDY;
        return "Give the node more memory, or raise the limit that TIDEMARK_OPTS sets for this kind";
    }
}
