package io.tidemark.broker.coordinator;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The record format of a kind of coordinator, and the replay of its records. Pure functions; called on any thread.
 *
 * @param <S> the state: immutable
 * @param <R> a decoded record
 */
public interface LogFormat<S, R> {
    /** Returns the state of an empty log. */
    S empty();

    /** Returns the state after one more record. */
    S replay(S before, R record);

    /**
     * Returns the state after one more record.
     *
     * @param offset of the record; for formats that delete obsolete records themselves, others ignore it
     */
    default S replay(S before, R record, long offset) {
        return replay(before, record);
    }

    /**
     * Returns the state after one more record of an open transaction. Formats without transactions ignore it.
     */
    default S replayInTransaction(S before, long producerId, R record) {
        return before;
    }

    /** Returns the state after the end of a producer's transaction; unchanged if it had none. */
    default S endTransaction(S before, long producerId, boolean isCommit) {
        return before;
    }

    /** Encodes a record's key. */
    ByteBuffer key(R record);

    /** Encodes a record's value; null for a tombstone. */
    @Nullable
    ByteBuffer value(R record);

    /**
     * Decodes a record.
     *
     * @return null if this version does not know the record's type; it is skipped
     * @throws RuntimeException if the record is damaged; the partition is then not served
     */
    @Nullable
    R read(ByteBuffer key, @Nullable ByteBuffer value);
}
