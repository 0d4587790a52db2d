package io.tidemark.broker.group.classic;

import java.util.Set;

/**
 * The state of a group. Dead groups are not kept. Each state becomes Empty when the last member leaves.
 *
 * <pre>
 *   Empty -> Forming -> CompletingRebalance ----> Stable
 *                          ^         |              |
 *                          |         v              |
 *                       PreparingRebalance <--------'
 * </pre>
 */
sealed interface ClassicGroupState {
    /** The group has no members, and that is being stored. */
    record Empty() implements ClassicGroupState {}

    /** The members wait for the next generation. */
    sealed interface Joining extends ClassicGroupState {}

    /** A generation has begun. */
    sealed interface Joined extends ClassicGroupState {
        /** The ids of members that have not sent SyncGroup; mutable. */
        Set<String> missing();

        @Override
        default void removeMissing(String memberId) {
            missing().remove(memberId);
        }
    }

    /**
     * An empty group has got members and waits for more during the initial rebalance delay.
     *
     * @param hasGrown whether members have joined since the last check
     */
    record Forming(long sinceMs, boolean hasGrown) implements Joining {
        Forming grown() {
            return new Forming(sinceMs, true);
        }

        Forming seen() {
            return new Forming(sinceMs, false);
        }
    }

    /**
     * All members must join again.
     *
     * @param missing the ids of those that have not; mutable
     */
    record PreparingRebalance(Set<String> missing) implements Joining {
        @Override
        public void removeMissing(String memberId) {
            missing.remove(memberId);
        }
    }

    /**
     * The leader must send the assignments.
     *
     * @param isStoring whether it has sent them, and they are being stored
     */
    record CompletingRebalance(Set<String> missing, boolean isStoring) implements Joined {
        CompletingRebalance storing() {
            return new CompletingRebalance(missing, true);
        }

        Stable stored() {
            return new Stable(missing);
        }
    }

    /** The assignments are stored. */
    record Stable(Set<String> missing) implements Joined {}

    /** Stops waiting for a member. */
    default void removeMissing(String memberId) {}

    /** The name that Kafka's tools show. */
    default String label() {
        return switch (this) {
            case Empty _ -> "Empty";
            case Joining _ -> "PreparingRebalance";
            case CompletingRebalance _ -> "CompletingRebalance";
            case Stable _ -> "Stable";
        };
    }
}
