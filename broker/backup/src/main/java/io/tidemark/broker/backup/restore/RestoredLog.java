package io.tidemark.broker.backup.restore;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.TopicPartition;

/** The log that a restore fills. Its methods may block. */
interface RestoredLog {
    /** A transaction without a marker so far. */
    record UnendedTransaction(long producerId, short producerEpoch, long firstOffset) {}

    /** The end of a log: the leader epoch of its last batch, and its open transactions. */
    record LogTail(int lastEpoch, List<UnendedTransaction> transactions) {}

    TopicPartition partition();

    long nextOffset();

    LogTail tail() throws IOException;

    /** Appends whole batches with their own offsets and epochs. */
    void append(ByteBuffer batches) throws IOException;
}
