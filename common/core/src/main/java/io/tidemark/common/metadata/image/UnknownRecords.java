package io.tidemark.common.metadata.image;

import io.tidemark.common.metadata.record.MetadataRecord;
import org.pcollections.PVector;
import org.pcollections.TreePVector;

/**
 * Records of kinds that this node does not know, in the order of the log. The node cannot tell which of them are
 * obsolete, so it keeps all, up to {@link #MAX_BYTES}; a node with more must be upgraded.
 *
 * @param records the unmodified records
 * @param bytes the serialized size of all records
 */
public record UnknownRecords(PVector<MetadataRecord> records, long bytes) {
    /** The bound on the serialized size of all records. */
    public static final long MAX_BYTES = 64L << 20;

    static final UnknownRecords NONE = new UnknownRecords(TreePVector.empty(), 0);

    public UnknownRecords {
        if (bytes > MAX_BYTES)
            throw new IllegalArgumentException(
                    "more than " + MAX_BYTES
                            + " bytes of records of types that this version does not support");
    }

    UnknownRecords plus(MetadataRecord record) {
        return new UnknownRecords(records.plus(record), bytes + record.getSerializedSize());
    }
}
