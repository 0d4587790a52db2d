package io.tidemark.broker.rest.write;

import io.tidemark.broker.rest.call.RestError;
import io.tidemark.replication.record.RecordBatch;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceResponseData.BatchIndexAndErrorMessage;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.jspecify.annotations.Nullable;

/**
 * The records of a request for one partition. They are sent a batch at a time, and none after one has failed, so what is
 * written is always a prefix of them. Used by one thread at a time.
 */
final class PartitionWrite {
    /** Just below the default of {@code max.message.bytes}. A topic that takes less gets smaller batches. */
    private static final int MAX_BATCH_BYTES = 1 << 20;

    private final List<OutgoingRecord> records = new ArrayList<>();
    /** The records before {@code done} have their results, and those from there up to {@code sent} are in flight. */
    private int done;
    private int sent;
    /** Records before this index may be in the log: a leader can append a batch, and then lose its partition. */
    private int maybeStored;
    private int maxBatchRecords = Integer.MAX_VALUE;
    private @Nullable RestError obstacle;

    void add(OutgoingRecord record) {
        records.add(record);
    }

    boolean isDone() {
        return done == records.size();
    }

    boolean hasWritten() {
        return records.getFirst().offset >= 0;
    }

    /** Returns why the last batch must be sent again after a pause; null if there is no such reason. */
    @Nullable
    RestError obstacle() {
        return obstacle;
    }

    MemoryRecords nextBatch() {
        int bytes = RecordBatch.HEADER_BYTES + records.get(done).maxBytes;
        for (sent = done + 1; sent < records.size() && sent - done < maxBatchRecords
                && bytes + records.get(sent).maxBytes <= MAX_BATCH_BYTES; sent++)
            bytes += records.get(sent).maxBytes;
        MemoryRecordsBuilder batch = MemoryRecords.builder(ByteBuffer.allocate(bytes), Compression.NONE,
                TimestampType.CREATE_TIME, 0);
        for (OutgoingRecord each : records.subList(done, sent))
            batch.append(each.timestampMs, each.key, each.value, each.headers);
        return batch.build();
    }

    void onResponse(PartitionProduceResponse response) {
        Errors error = Errors.forCode(response.errorCode());
        obstacle = null;
        if (error == Errors.NOT_LEADER_OR_FOLLOWER)
            maybeStored = Math.max(maybeStored, sent);
        if (error == Errors.NONE)
            written(response.baseOffset(), response.logAppendTimeMs());
        else if ((error == Errors.MESSAGE_TOO_LARGE || error == Errors.RECORD_LIST_TOO_LARGE)
                && sent - done > 1)
            maxBatchRecords = (sent - done) / 2;
        else if (response.recordErrors().isEmpty())
            onFailure(RestError.of(error, response.errorMessage()));
        else
            refused(error, response.recordErrors());
    }

    private void written(long baseOffset, long logAppendTimeMs) {
        for (int i = done; i < sent; i++) {
            records.get(i).offset = baseOffset + i - done;
            if (logAppendTimeMs >= 0)
                records.get(i).timestampMs = logAppendTimeMs;
        }
        done = sent;
    }

    private void refused(Errors error, List<BatchIndexAndErrorMessage> culprits) {
        int first = done;
        fail(RestError.of(error, culprits.getFirst().batchIndexErrorMessage())
                .at("Another record for the same partition was refused"));
        for (BatchIndexAndErrorMessage each : culprits)
            setError(first + each.batchIndex(), RestError.of(error, each.batchIndexErrorMessage()));
    }

    /** A batch in doubt is not sent again: without a producer id, it might be stored twice. */
    void onFailure(RestError error) {
        if (error.isTemporary() && !error.isInDoubt()) {
            obstacle = error;
            return;
        }
        for (; done < sent; done++)
            setError(done, error);
        fail(error.isInDoubt() ? RestError.unavailable("It was not sent, since an earlier record has failed.")
                : error);
    }

    /** Fails all records that have no result. */
    void fail(RestError error) {
        for (; done < records.size(); done++)
            setError(done, error);
    }

    private void setError(int index, RestError error) {
        records.get(index).error = index < maybeStored && !error.isInDoubt()
                ? RestError.inDoubt("A former leader may have stored it. " + error.message()) : error;
    }
}
