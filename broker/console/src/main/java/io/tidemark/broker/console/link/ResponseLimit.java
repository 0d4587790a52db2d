package io.tidemark.broker.console.link;

import io.tidemark.common.admin.text.DataSize;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.replication.record.RecordInput;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.kafka.common.network.ChannelState;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.RequestHeader;

/** Bounds what one response takes of the node's heap. A consumer would decompress batches of any size. */
record ResponseLimit(int maxBytes) {
    /** What a header counts beside its content, since it becomes several objects. */
    private static final int BYTES_PER_HEADER = 40;

    /** Returns whether the records of a response, if it has any, are within the limit once they are decompressed. */
    boolean admitsRecords(ByteBuffer request, ByteBuffer response) {
        if (request.getShort(Integer.BYTES) != ApiKeys.FETCH.id)
            return true;
        FetchResponse fetched = (FetchResponse) AbstractResponse.parseResponse(response.duplicate(),
                RequestHeader.parse(request.position(Integer.BYTES)));
        long leftBytes = maxBytes;
        for (var partition : fetched.data().responses().stream().flatMap(each -> each.partitions().stream())
                .toList()) {
            MemoryRecords records = (MemoryRecords) FetchResponse.recordsOrFail(partition);
            RecordBatch batch = new RecordBatch();
            for (int at = 0; at < records.validBytes(); at += batch.sizeInBytes()) {
                leftBytes -= decompressedBytes(batch.wrap(records.buffer().slice(), at), leftBytes + 1);
                if (leftBytes < 0)
                    return false;
            }
        }
        return true;
    }

    /** Counts up to a bound, which is also the result for a batch that cannot be read. */
    private static long decompressedBytes(RecordBatch batch, long bound) {
        try (RecordInput records = new RecordInput(batch)) {
            long headerBytes = 0;
            for (int i = 0; i < batch.recordCount(); i++) {
                records.next(bound - records.position());
                records.firstBytes(records.number(), 0);
                records.firstBytes(records.number(), 0);
                headerBytes += BYTES_PER_HEADER * Math.clamp(records.number(), 0, bound);
                records.skipRemaining();
            }
            return records.position() + headerBytes;
        } catch (IOException | RuntimeException e) {
            return bound;
        }
    }

    ChannelState exceeded() {
        return LinkRefusal.asChannelState("A broker's response is larger than the console's limit of "
                + DataSize.format(maxBytes) + ", which grows with the node's heap; use the command line");
    }
}
