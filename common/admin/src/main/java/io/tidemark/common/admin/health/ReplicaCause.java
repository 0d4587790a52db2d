package io.tidemark.common.admin.health;

import org.jspecify.annotations.Nullable;

/** Why a replica is out of sync. */
sealed interface ReplicaCause {
    int brokerId();

    /** How long the replica has been out of the ISR, in milliseconds; null if unknown. */
    @Nullable
    Long sinceMs();

    /** Identifies equal causes, whatever their times and distances are. */
    default String key() {
        return getClass().getSimpleName() + brokerId();
    }

    /** Its broker is not available. */
    record OnUnavailableBroker(BrokerState broker, @Nullable Long sinceMs) implements ReplicaCause {
        @Override
        public int brokerId() {
            return broker.id();
        }
    }

    /** The broker serves, but the disk with the replica has failed. */
    record InFailedDirectory(int brokerId, String path, @Nullable Long sinceMs) implements ReplicaCause {}

    /** The broker serves, but has stopped to copy: the disk with the replica is full. */
    record OnFullDisk(int brokerId, String path, @Nullable Long sinceMs) implements ReplicaCause {}

    /** The broker answers, but cannot copy: the disk with the replica does not respond. */
    record OnStalledDisk(int brokerId, String path, @Nullable Long sinceMs) implements ReplicaCause {}

    /**
     * The broker serves, and the replica is behind its leader.
     *
     * @param lagRecords how many records it lacks; null if the leader did not say
     * @param lastFetchMs how long ago it fetched last; null if the leader did not say
     */
    record Behind(int brokerId, @Nullable Long sinceMs, @Nullable Long lagRecords,
            @Nullable Long lastFetchMs) implements ReplicaCause {
        /** A follower that copies sends a fetch at least every half second. */
        static final long MAX_FETCH_PAUSE_MS = 10_000;

        /** Whether it has all records, and will be in sync as soon as the controllers have agreed. */
        boolean hasAll() {
            return lagRecords != null && lagRecords == 0;
        }

        /** Whether it copies records, or has no more to copy. */
        boolean isFetching() {
            return hasAll() || lastFetchMs == null || lastFetchMs <= MAX_FETCH_PAUSE_MS;
        }
    }
}
