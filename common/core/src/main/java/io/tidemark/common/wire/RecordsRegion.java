package io.tidemark.common.wire;

import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.RecordsSend;

/**
 * Records in a response that are not read into the process: a region of a log segment that is sent from the page cache.
 * A handler sets it as a message's records, the encoder passes it on as a {@link SendPart.Records}, and the network
 * layer, which handles each implementation, sends it.
 */
public interface RecordsRegion extends BaseRecords {
    /** Zero or more; must not change, since the length is sent before the bytes. */
    @Override
    int sizeInBytes();

    /** Closes what the region keeps open; called once, after it was sent or when it will not be sent. */
    void release();

    /** Used only by Kafka's own network layer. */
    @Override
    default RecordsSend<? extends BaseRecords> toSend() {
        throw new UnsupportedOperationException("a records region is sent by Tidemark's network layer");
    }
}
