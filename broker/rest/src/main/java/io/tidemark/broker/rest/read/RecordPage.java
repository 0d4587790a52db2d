package io.tidemark.broker.rest.read;

import com.fasterxml.jackson.core.JsonGenerator;
import io.tidemark.replication.cursor.BatchCursor;
import io.tidemark.replication.record.RecordBatch;
import java.io.IOException;
import java.util.List;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;

/**
 * The records of one fetch, ready to be rendered.
 *
 * @param nextOffset where the reader continues; markers and aborted records move it, too
 * @param endOffset up to which the reader could read at the time
 */
record RecordPage(List<FetchedRecord> records, long nextOffset, long endOffset, RecordRenderer renderer) {
    static RecordPage of(int partition, PartitionData data, long offset, long endOffset, ReadOptions options,
            RecordRenderer renderer) {
        BatchDecoder decoder = new BatchDecoder();
        long next = offset;
        for (BatchCursor batches = BatchCursor.of(data); batches.next();) {
            RecordBatch batch = batches.batch();
            long reached = !batches.hasVisibleRecords() ? batch.nextOffset()
                    : decoder.decode(partition, batch, each -> each >= offset, options.maxRecords(),
                            options.maxBytes());
            next = Math.max(next, reached);
            if (reached < batch.nextOffset())
                break;
        }
        return new RecordPage(decoder.records(), next, endOffset, renderer);
    }

    void writeReply(JsonGenerator json) throws IOException {
        json.writeStartObject();
        json.writeArrayFieldStart("records");
        for (FetchedRecord each : records)
            writeRecord(json, each);
        json.writeEndArray();
        json.writeNumberField("next_offset", nextOffset);
        json.writeNumberField("end_offset", endOffset);
        json.writeEndObject();
    }

    void writeRecord(JsonGenerator json, FetchedRecord record) throws IOException {
        json.writeStartObject();
        renderer.writeFields(json, record);
        json.writeEndObject();
    }
}
