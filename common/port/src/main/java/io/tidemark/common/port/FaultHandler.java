package io.tidemark.common.port;

import org.jspecify.annotations.Nullable;

/**
 * Handles a broken invariant: a node in production halts, since going on could harm data, and a test fails. Expected
 * faults (a full disk, hostile bytes) are not reported here; they are typed results. Safe on any thread.
 */
public interface FaultHandler {
    /**
     * Reports a broken invariant. Never returns normally: production halts, a test's handler throws an error. The
     * caller throws the result, so that the compiler knows that the code after it is not reached.
     *
     * @param message one sentence that names the invariant and the ids that matter
     * @param cause the exception that was caught, if any
     */
    RuntimeException handleFault(String message, @Nullable Throwable cause);
}
