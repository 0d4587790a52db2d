package io.tidemark.broker.produce;

import java.nio.ByteBuffer;

/** Sees the start of each field while {@link RecordChecks} reads a batch, so that it is not decompressed twice. */
public interface FieldObserver {
    /** How many bytes of a longer field can be read. */
    int VISIBLE_BYTES = 17;

    /** The fields of a record, in their order; the last two repeat. */
    enum Kind {
        KEY, VALUE, HEADER_NAME, HEADER_VALUE
    }

    /**
     * Called for each field.
     *
     * @param bytes has the field from index {@code at}; must not be changed or kept
     * @param length negative for null
     */
    void field(Kind kind, ByteBuffer bytes, int at, long length);

    /** Called after the last field of each record. */
    void endRecord();
}
