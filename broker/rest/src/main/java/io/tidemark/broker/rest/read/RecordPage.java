package io.tidemark.broker.rest.read;

import com.fasterxml.jackson.core.JsonGenerator;
import io.tidemark.replication.cursor.BatchCursor;
import io.tidemark.replication.record.RecordBatch;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;

/**
 * The records of one fetch, ready to be rendered.
 *
 * @param progress of each partition that the fetch has returned
 */
record RecordPage(List<FetchedRecord> records, Map<Integer, PartitionProgress> progress,
        RecordRenderer renderer) {
    /**
     * How far a page has come in a partition.
     *
     * @param nextOffset where the reader continues; markers and aborted records move it, too
     * @param endOffset up to which the reader could read at the time
     */
    record PartitionProgress(long nextOffset, long endOffset) {}

    /** Takes the records of the partitions in the order of the fetch, until the page is full. */
    static RecordPage of(FetchedPartitions fetched, ToLongFunction<PartitionData> endOffset,
            ReadOptions options, RecordRenderer renderer) {
        BatchDecoder decoder = new BatchDecoder();
        Map<Integer, PartitionProgress> progress = new HashMap<>();
        boolean isFull = false;
        for (Map.Entry<Integer, Long> wanted : fetched.offsets().entrySet()) {
            int partition = wanted.getKey();
            PartitionData data = fetched.data().get(partition);
            if (data == null)
                continue;
            long offset = wanted.getValue();
            long next = offset;
            for (BatchCursor batches = BatchCursor.of(data); !isFull && batches.next();) {
                RecordBatch batch = batches.batch();
                long reached = !batches.hasVisibleRecords() ? batch.nextOffset()
                        : decoder.decode(partition, batch, each -> each >= offset, options.maxRecords(),
                                options.maxBytes());
                next = Math.max(next, reached);
                isFull = reached < batch.nextOffset();
            }
            progress.put(partition, new PartitionProgress(next, endOffset.applyAsLong(data)));
        }
        return new RecordPage(decoder.records(), progress, renderer);
    }

    /** Writes the reply to a read of one partition. */
    void writeReply(JsonGenerator json) throws IOException {
        json.writeStartObject();
        json.writeArrayFieldStart("records");
        for (FetchedRecord each : records)
            writeRecord(json, each);
        json.writeEndArray();
        PartitionProgress only = progress.values().iterator().next();
        json.writeNumberField("next_offset", only.nextOffset());
        json.writeNumberField("end_offset", only.endOffset());
        json.writeEndObject();
    }

    void writeRecord(JsonGenerator json, FetchedRecord record) throws IOException {
        json.writeStartObject();
        renderer.writeFields(json, record);
        json.writeEndObject();
    }
}
