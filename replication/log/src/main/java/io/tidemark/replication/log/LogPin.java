package io.tidemark.replication.log;

import io.tidemark.replication.record.LogRead;
import java.util.function.BooleanSupplier;

/**
 * Keeps a log's records as they are while a backup reads them. As long as it is held, no compaction begins, and the
 * segments from an offset on stay readable through the pin, even if the log start offset passes them. A log has one
 * pin at most, and forgets it when it is closed. Used on the log's thread.
 */
public final class LogPin {
    /** As the first offset to keep, leaves retention alone. */
    public static final long KEEP_NOTHING = Long.MAX_VALUE;

    private final long keepFrom;
    private final BooleanSupplier isHeld;

    /** @param isHeld lets any thread release the pin; once it has returned false, it must always do so */
    public LogPin(long keepFrom, BooleanSupplier isHeld) {
        this.keepFrom = keepFrom;
        this.isHeld = isHeld;
    }

    public static boolean isPinned(PartitionLog log) {
        return log.parts().offsets().pin() != null;
    }

    /** Replaces the log's pin. */
    public void attachTo(PartitionLog log) {
        log.parts().offsets().setPin(this);
    }

    /** Returns whether it has been in effect ever since it was attached. */
    public boolean protects(PartitionLog log) {
        return equals(log.parts().offsets().pin());
    }

    /** As {@link PartitionLog#readWholeBatches}, but also below the log start offset. The log must not be held. */
    public LogRead read(PartitionLog log, long offset, long upTo, int maxBytes) {
        return log.parts().reader().readRetained(offset, upTo, maxBytes);
    }

    long keepFrom() {
        return keepFrom;
    }

    boolean isHeld() {
        return isHeld.getAsBoolean();
    }
}
