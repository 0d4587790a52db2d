package io.tidemark.broker.net.frame;

import io.tidemark.common.system.DirectMemory;
import io.tidemark.common.system.SystemClock;
import io.tidemark.common.task.LogLimiter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The direct memory has no room for a frame, so its connection must be closed. */
public final class NoMemoryForFrame extends RuntimeException {
    private static final long serialVersionUID = 1;
    private static final int WARN_EVERY_MS = 60_000;
    private static final Logger LOG = LoggerFactory.getLogger(NoMemoryForFrame.class);

    /** For the whole process, like the direct memory. */
    private static final LogLimiter<Class<?>> WARNINGS = new LogLimiter<>(SystemClock.INSTANCE, WARN_EVERY_MS,
            1);

    private NoMemoryForFrame(String message) {
        super(message, null, false, false);
    }

    static NoMemoryForFrame logged(int frameBytes) {
        String why = "no room for a frame of %d bytes in %d MiB of direct memory".formatted(frameBytes,
                DirectMemory.maxBytes() >> 20);
        if (WARNINGS.admit(NoMemoryForFrame.class).isPresent())
            LOG.warn(
                    "Closing a connection: {}. Raise -XX:MaxDirectMemorySize in TIDEMARK_OPTS if such frames are"
                            + " expected",
                    why);
        return new NoMemoryForFrame(why);
    }
}
