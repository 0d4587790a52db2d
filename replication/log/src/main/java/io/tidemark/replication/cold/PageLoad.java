package io.tidemark.replication.cold;

import java.nio.ByteBuffer;

/** Work for the threads of a log directory. */
public interface PageLoad {
    /** Blocks; runs once, on one of the threads. */
    void run(ByteBuffer buffer);

    /** Runs on the shard afterwards, before the readers try again. */
    default void complete() {}
}
