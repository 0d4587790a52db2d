package io.tidemark.controller.decision;

import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.controller.call.LogEnd;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/** What brokers have reported of the logs of partitions that have neither an ISR nor eligible leader replicas. */
public interface ReportedLogEnds {
    /** Has no reports, and waits for none. */
    ReportedLogEnds NONE = new ReportedLogEnds() {
        @Override
        public @Nullable LogEnd of(Election election, BrokerImage broker) {
            return null;
        }

        @Override
        public boolean await(Election election) {
            return false;
        }
    };

    /** A partition during a leader epoch without a leader. */
    record Election(Uuid topicId, int partition, int leaderEpoch) {}

    /** Returns the report of a broker's present registration; null if there is none. */
    @Nullable
    LogEnd of(Election election, BrokerImage broker);

    /**
     * Postpones an election: it is decided again when a report arrives, and when the wait is over. The first call
     * starts the wait.
     *
     * @return false if the wait is over
     */
    boolean await(Election election);

    /** Postpones an election without a limit: it is decided again when a report arrives. */
    default void awaitAll(Election election) {}
}
