package io.tidemark.replication.repair;

import java.nio.ByteBuffer;

/** A scrub of several logs, as the scrub of each one sees it. Owned by the shard. */
public interface ScrubPass {
    /** Returns how many milliseconds to wait before more is read; 0 if it may be read now. */
    long waitMs();

    /** Counts bytes that were read. */
    void read(int bytes);

    /** Counts a damage, after the attempt to repair it. */
    void found(RepairOutcome outcome);

    /** Memory for the reads, used by one thread at a time. */
    ByteBuffer window();
}
