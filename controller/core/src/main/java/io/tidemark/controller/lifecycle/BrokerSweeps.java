package io.tidemark.controller.lifecycle;

import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.task.Outcome;
import io.tidemark.controller.active.QuorumController;
import io.tidemark.controller.call.LeaseTerms;
import io.tidemark.controller.decision.Sweep;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The sweeps about brokers: at most one for each broker. A sweep of a higher priority replaces one of a lower priority;
 * the order of {@link Kind} is the order of priority. Owned by the controller's shard.
 */
final class BrokerSweeps {
    /** The purpose of a sweep, in ascending priority. */
    enum Kind {
        RELIEVE(false),
        LOSE_DIRECTORIES(false), UNFENCE(false), CONTROLLED_SHUTDOWN(false), FENCE(true), REGISTER(true),
        UNREGISTER(true);

        private final boolean leaves;

        Kind(boolean leaves) {
            this.leaves = leaves;
        }

        /** Returns the brokers that get no leadership and no place in an ISR meanwhile. */
        Set<Integer> leaving(int brokerId) {
            return leaves ? Set.of(brokerId) : Set.of();
        }

        /** Returns whether it takes leaders from a broker that has not asked for that. */
        boolean replacesLeaders() {
            return this == RELIEVE || this == FENCE;
        }
    }

    /** A running sweep, and what to run when another one replaces it. */
    private record Running(Kind kind, Sweep sweep, Runnable displaced) {}

    private final QuorumController controller;
    private final Map<Integer, Running> running = new HashMap<>();
    /** For each broker, the end of the metadata after the last sweep that may have replaced it as a leader. */
    private final Map<Integer, Long> replacedOffsets = new HashMap<>();
    private long activeSinceOffset;

    BrokerSweeps(QuorumController controller) {
        this.controller = controller;
    }

    /** Returns the kind of the broker's running sweep; null for none. */
    @Nullable
    Kind kind(int brokerId) {
        Running entry = running.get(brokerId);
        return entry == null ? null : entry.kind;
    }

    void onActive(ClusterImage image) {
        activeSinceOffset = image.endOffset();
    }

    /** As {@link LeaseTerms#metadataOffset}. No image suffices while leaders are being taken from the broker. */
    long leaseOffset(int brokerId) {
        Kind current = kind(brokerId);
        return current != null && current.replacesLeaders() ? Long.MAX_VALUE
                : Math.max(activeSinceOffset, replacedOffsets.getOrDefault(brokerId, 0L));
    }

    /**
     * Starts a sweep, unless one of the same or a higher priority is running.
     *
     * @param displaced runs if another sweep replaces this one before its last step
     * @param callback called once when the sweep ends otherwise
     * @return whether it was started
     */
    boolean begin(Kind kind, int brokerId, Sweep sweep, Runnable displaced,
            Consumer<Outcome<ClusterImage>> callback) {
        Running current = running.get(brokerId);
        if (current != null && current.kind.compareTo(kind) >= 0)
            return false;
        displace(brokerId);
        Running entry = new Running(kind, sweep, displaced);
        running.put(brokerId, entry);
        controller.start(sweep, kind.leaving(brokerId), outcome -> {
            running.remove(brokerId, entry);
            if (kind.replacesLeaders())
                replacedOffsets.put(brokerId, controller.newest().endOffset());
            callback.accept(outcome);
        });
        return true;
    }

    /** Cancels the broker's sweep; one whose last step was taken ends normally. */
    void displace(int brokerId) {
        Running entry = running.remove(brokerId);
        if (entry != null && controller.cancel(entry.sweep))
            entry.displaced.run();
    }

    /** Clears the state when this node is no longer active; the controller completes the callbacks. */
    void forget() {
        running.clear();
        replacedOffsets.clear();
    }
}
