package io.tidemark.testing.bench.load;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32C;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.record.internal.MemoryRecords;

/**
 * A Produce request in direct memory that is sent again and again. Between two sends only the sequence numbers,
 * timestamps and checksums in the headers of its batches change.
 */
final class ProduceFrame {
    private static final int TIMEOUT_MS = 30_000;
    private static final int CRC_AT = 17;
    private static final int ATTRIBUTES_AT = 21;
    private static final int BASE_TIMESTAMP_AT = 27;
    private static final int MAX_TIMESTAMP_AT = 35;
    private static final int BASE_SEQUENCE_AT = 53;
    private static final int RECORD_COUNT_AT = 57;

    private final ByteBuffer frame;

    /** Views of the batches in the frame. */
    private final List<ByteBuffer> batches = new ArrayList<>();
    private final CRC32C crc = new CRC32C();
    private long sends;

    /** @param batches one batch for each partition, by its index; all have the same number of records */
    ProduceFrame(RequestStream.Route route, Uuid topicId, Map<Integer, MemoryRecords> batches) {
        ProduceRequestData.TopicProduceData topic = new ProduceRequestData.TopicProduceData()
                .setTopicId(topicId);
        batches.forEach((partition, batch) -> topic.partitionData()
                .add(new ProduceRequestData.PartitionProduceData().setIndex(partition).setRecords(batch)));
        ProduceRequestData request = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(TIMEOUT_MS);
        request.topicData().add(topic);
        frame = route.frame(request, ByteBuffer::allocateDirect);
        findBatches(route);
    }

    /** Parses the frame: the records of a parsed request share its memory. */
    private void findBatches(RequestStream.Route route) {
        ByteBufferAccessor reader = new ByteBufferAccessor(frame.duplicate().position(Integer.BYTES));
        new RequestHeaderData().read(reader, route.key().requestHeaderVersion(route.version()));
        for (var topic : new ProduceRequestData(reader, route.version()).topicData()) {
            for (var partition : topic.partitionData())
                batches.add(((MemoryRecords) partition.records()).buffer().slice());
        }
    }

    int recordsPerBatch() {
        return batches.getFirst().getInt(RECORD_COUNT_AT);
    }

    /** Returns the frame with the producer's next batches. */
    ByteBuffer next(long timestampMs) {
        int sequence = (int) (sends++ * recordsPerBatch() & Integer.MAX_VALUE);
        for (ByteBuffer batch : batches) {
            batch.putLong(BASE_TIMESTAMP_AT, timestampMs).putLong(MAX_TIMESTAMP_AT, timestampMs)
                    .putInt(BASE_SEQUENCE_AT, sequence);
            crc.reset();
            crc.update(batch.position(ATTRIBUTES_AT));
            batch.putInt(CRC_AT, (int) crc.getValue());
        }
        return frame.rewind();
    }
}
