package io.tidemark.common.admin.health;

import java.util.Locale;

/** Whether a broker serves clients, and if not, why. */
public enum BrokerCondition {
    SERVING,
    /** It responds, but the controllers keep clients away from it: it is starting, or returning after a pause. */
    NOT_READY,
    /** Its operator stops it; it still responds. */
    SHUTTING_DOWN,
    /** Its operator stopped it. */
    STOPPED,
    /** It does not respond, and the controllers receive no heartbeats, or its port is closed. */
    DOWN,
    /** It does not respond to this machine, but the controllers count it as available. */
    UNREACHABLE,
    /** No broker has registered with its id. */
    UNREGISTERED;

    /** Whether partitions can rely on it. */
    boolean isAvailable() {
        return this == SERVING || this == UNREACHABLE;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
