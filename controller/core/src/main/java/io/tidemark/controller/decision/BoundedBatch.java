package io.tidemark.controller.decision;

import com.google.protobuf.CodedOutputStream;
import io.tidemark.common.metadata.record.MetadataRecord;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;

/**
 * Collects the records of one decision. They are committed as one entry of the log, so their size is bounded. A request
 * about many resources adds the records of one after the other; those that do not fit are refused and left out. Not
 * thread-safe.
 */
public final class BoundedBatch {
    /**
     * The limit for all records of a decision. An entry of the quorum may be a little larger, for the fields around
     * them.
     */
    public static final int MAX_BYTES = (4 << 20) - (64 << 10);

    /** The most partitions that one request may create, as in Kafka. */
    public static final int MAX_NEW_PARTITIONS = 10_000;

    /** Each record in a batch is preceded by its field number, which is below 16. */
    private static final int TAG_BYTES = 1;

    private final List<MetadataRecord> records = new ArrayList<>();
    private int bytesLeft = MAX_BYTES;
    private int partitionsLeft = MAX_NEW_PARTITIONS;

    /** Adds all of the records, or none; returns whether they fit. */
    public boolean add(List<MetadataRecord> more) {
        long bytes = 0;
        int partitions = 0;
        for (MetadataRecord record : more) {
            bytes += TAG_BYTES + CodedOutputStream.computeMessageSizeNoTag(record);
            partitions += record.hasPartitionCreated() ? 1 : 0;
        }
        if (bytes > bytesLeft || partitions > partitionsLeft)
            return false;
        records.addAll(more);
        bytesLeft -= (int) bytes;
        partitionsLeft -= partitions;
        return true;
    }

    /** Returns whether that many new partitions fit, if each one's record has at least that many bytes. */
    public boolean hasRoomFor(int newPartitions, long bytesEach) {
        return newPartitions <= partitionsLeft && newPartitions * bytesEach <= bytesLeft;
    }

    /** Returns the records in the order in which they were added. */
    public List<MetadataRecord> records() {
        return List.copyOf(records);
    }

    /** Returns the refusal for records that do not fit. */
    public static Refusal tooLarge() {
        return new Refusal(Errors.POLICY_VIOLATION, "One request may change " + MAX_BYTES
                + " bytes of metadata and create " + MAX_NEW_PARTITIONS
                + " partitions at most: send the rest in another request.");
    }
}
