package io.tidemark.common.system;

import io.tidemark.common.port.FaultHandler;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the broken invariant and halts the process at once, without shutdown hooks: they might write. */
public final class HaltingFaultHandler implements FaultHandler {
    /** The exit status of the process after a broken invariant. */
    public static final int EXIT_STATUS = 70;

    private static final Logger LOG = LoggerFactory.getLogger(HaltingFaultHandler.class);

    @Override
    public RuntimeException handleFault(String message, @Nullable Throwable cause) {
        OutOfMemory.haltIfCauseOf(cause);
        LOG.error("Fatal error, halting: {}", message, cause);
        Runtime.getRuntime().halt(EXIT_STATUS);
        throw new AssertionError(message, cause);
    }
}
