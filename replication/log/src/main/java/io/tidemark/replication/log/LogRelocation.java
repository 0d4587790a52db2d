package io.tidemark.replication.log;

import io.tidemark.replication.log.segment.LogEnvironment;
import java.nio.file.Path;

/**
 * Gives the copy of a log in another log directory what the batches do not carry, so that it can replace the log. Used
 * by one thread at a time.
 */
public final class LogRelocation {
    private final PartitionLog copy;

    public LogRelocation(PartitionLog copy) {
        this.copy = copy;
    }

    /** Counts the copy's producer states in the budget of the log's owner, also before it replaces the log. */
    public void countProducers(LogEnvironment owner) {
        copy.parts().producers().countIn(owner.producerBudget(), copy.config().producerIdExpirationMs());
    }

    /** Copies the leader epochs of a log, since an epoch may have no records. On its thread. */
    public void copyEpochs(PartitionLog log) {
        copy.parts().epochs().copyFrom(log.parts().epochs());
    }

    /** Called after the copy's directory was renamed; its files must be closed. */
    public void renamed(Path directory) {
        copy.parts().files().renamed(directory);
    }

    /** Gives the copy the owner, the configuration and the offsets of a log, and retires that. On its thread. */
    public void replace(PartitionLog log) {
        copy.transferTo(log.owner());
        copy.advanceHighWatermark(log.highWatermark());
        copy.reconfigure(log.config());
        copy.parts().offsets().advanceCleanedUpTo(log.cleanedUpTo());
        log.retire();
    }
}
