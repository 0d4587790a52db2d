package io.tidemark.controller.decision;

import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.controller.call.LogEnd;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/** What brokers have reported of the logs of partitions that have no ISR. */
public interface ReportedLogEnds {
    /** How long an election waits at most for replicas that may have a longer log than those that are back. */
    long MAX_WAIT_MS = 15_000;

    /** Has no reports, and waits for none. */
    ReportedLogEnds NONE = new ReportedLogEnds() {
        @Override
        public @Nullable LogEnd of(Election election, BrokerImage broker) {
            return null;
        }

        @Override
        public boolean mayBeOutdated(BrokerImage broker) {
            return false;
        }

        @Override
        public boolean await(Election election, long limitMs) {
            return false;
        }
    };

    /** A partition during a leader epoch without a leader. */
    record Election(Uuid topicId, int partition, int leaderEpoch) {}

    /** Returns the report of a broker's present registration; null if there is none. */
    @Nullable
    LogEnd of(Election election, BrokerImage broker);

    /** Returns whether the logs of a broker's present registration may come from an older snapshot of its disk. */
    boolean mayBeOutdated(BrokerImage broker);

    /**
     * Postpones an election: it is decided again when a report arrives, and when the wait is over. The first call
     * starts the wait.
     *
     * @param limitMs counts from the first call
     * @return false if the wait is over
     */
    boolean await(Election election, long limitMs);

    /** Postpones an election without a limit: it is decided again when a report arrives. */
    default void awaitAll(Election election) {}
}
