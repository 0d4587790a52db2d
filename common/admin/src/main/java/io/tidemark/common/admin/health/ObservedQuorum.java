package io.tidemark.common.admin.health;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** The controllers, as far as they could be observed. */
public sealed interface ObservedQuorum {
    /** Whether the active controller, if there is one, has failed to answer. */
    default boolean isSilent() {
        return this instanceof Lost || (this instanceof Unknown unknown && unknown.isTrouble());
    }

    /** The active controller described the quorum. */
    record Led(int leaderId, List<Member> voters, List<Member> observers) implements ObservedQuorum {
        public Led {
            voters = List.copyOf(voters);
            observers = List.copyOf(observers);
        }

        /** The number of voters that must be in contact. */
        public int majority() {
            return voters.size() / 2 + 1;
        }

        /** The voters that are in contact with the active controller. */
        public List<Member> inContact() {
            return voters.stream().filter(Member::isInContact).toList();
        }
    }

    /**
     * No controller is active, or none can be reached: there is no majority.
     *
     * @param silentMs how long ago the brokers that respond last heard from an active controller; null if unknown
     * @param voters the ids of the voters; empty if they are not known
     */
    record Lost(@Nullable Long silentMs, List<Integer> voters) implements ObservedQuorum {
        public Lost {
            voters = List.copyOf(voters);
        }
    }

    /**
     * It cannot be said whether there is a majority.
     *
     * @param reason why, as a clause
     * @param isTrouble whether the controllers should have answered; false for lack of a permission, for example
     */
    record Unknown(String reason, boolean isTrouble) implements ObservedQuorum {}

    /**
     * A voter or an observer.
     *
     * @param address its address for other controllers; empty if unknown
     * @param lag how many records of the metadata log it lacks
     * @param silentMs how long ago it was last in contact with the active controller; null if never
     */
    record Member(int id, String address, long lag, @Nullable Long silentMs) {
        /**
         * Followers are in contact several times in each election timeout. An active controller without a majority
         * resigns by itself, so this only finds single ones that are gone.
         */
        static final long MAX_SILENCE_MS = 10_000;

        /** The log grows all the time, so followers lack a few records whenever one looks. */
        public static final long NORMAL_LAG = 100;

        public boolean isInContact() {
            return silentMs != null && silentMs <= MAX_SILENCE_MS;
        }
    }
}
