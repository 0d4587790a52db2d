package io.tidemark.broker.rest.read;

import com.fasterxml.jackson.core.JsonGenerator;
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
    static RecordPage of(PartitionRequests source, PartitionData data, long offset,
            ReadOptions options, RecordRenderer renderer) {
        BatchDecoder decoder = new BatchDecoder();
        AbortedBatches aborted = new AbortedBatches(data.abortedTransactions());
        long next = offset;
        for (RecordBatch batch : BatchDecoder.batches(data.records())) {
            long reached = !aborted.advance(batch) ? batch.nextOffset()
                    : decoder.decode(source.partition(), batch, each -> each >= offset, options.maxRecords(),
                            options.maxBytes());
            next = Math.max(next, reached);
            if (reached < batch.nextOffset())
                break;
        }
        return new RecordPage(decoder.records(), next, source.endOffset(data), renderer);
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
