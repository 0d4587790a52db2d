package io.tidemark.testing.faults.registry;

import java.util.Locale;

/**
 * One call of the registry's API.
 *
 * @param entry what the request and the response have named
 * @param status that of the response, or {@link #NO_RESPONSE}
 */
record RegistryOperation(Kind kind, int node, Entry entry, int status, long startNanos, long endNanos) {
    static final int NO_RESPONSE = 0;
    static final int OK = 200;
    static final int NOT_FOUND = 404;
    private static final int FIRST_SERVER_ERROR = 500;

    enum Kind {
        REGISTER, SOFT_DELETE, HARD_DELETE, READ_ID, READ_VERSION
    }

    /** A version of a subject; the numbers are 0 while they are unknown. */
    record Entry(String subject, int version, int id, String schema) {
        String place() {
            return "version " + version + " of " + subject;
        }
    }

    boolean isOk() {
        return status == OK;
    }

    /** Returns whether its outcome is unknown; a change may still take effect at any later time. */
    boolean isUnknown() {
        return status == NO_RESPONSE || status >= FIRST_SERVER_ERROR;
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%.3f s to %.3f s, node %d: %s, status %d, %s, id %d, %s",
                startNanos / 1e9,
                endNanos / 1e9, node, kind, status, entry.place(), entry.id(), entry.schema());
    }
}
