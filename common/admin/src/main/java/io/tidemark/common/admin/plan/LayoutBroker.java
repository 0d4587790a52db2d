package io.tidemark.common.admin.plan;

import org.jspecify.annotations.Nullable;

/**
 * A broker that replicas can lie on.
 *
 * @param rack the rack; null if the broker has none
 * @param isRunning whether the controllers consider it alive
 * @param isAvoided whether plans that do not name it give it no replicas, because of a cordon
 */
public record LayoutBroker(int id, @Nullable String rack, boolean isRunning, boolean isAvoided) {
    public LayoutBroker(int id, @Nullable String rack, boolean isRunning) {
        this(id, rack, isRunning, false);
    }

    public boolean isReceiver() {
        return isRunning && !isAvoided;
    }
}
