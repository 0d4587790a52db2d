package io.tidemark.broker.console.link;

import io.tidemark.cli.show.DataSize;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.network.ChannelState;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.utils.internals.BufferSupplier;

/** Bounds what one response takes of the node's heap. A consumer would decompress batches of any size. */
record ResponseLimit(int maxBytes) {
    /** Returns whether the records of a response, if it has any, are within the limit once they are decompressed. */
    boolean admitsRecords(ByteBuffer request, ByteBuffer response) {
        if (request.getShort(Integer.BYTES) != ApiKeys.FETCH.id)
            return true;
        FetchResponse fetched = (FetchResponse) AbstractResponse.parseResponse(response.duplicate(),
                RequestHeader.parse(request.position(Integer.BYTES)));
        long leftBytes = maxBytes;
        for (var partition : fetched.data().responses().stream().flatMap(each -> each.partitions().stream())
                .toList()) {
            for (RecordBatch batch : FetchResponse.recordsOrFail(partition).batches()) {
                leftBytes -= decompressedBytes(batch, leftBytes + 1);
                if (leftBytes < 0)
                    return false;
            }
        }
        return true;
    }

    /** Counts up to a bound, which is also the result for a batch that cannot be read. */
    private static long decompressedBytes(RecordBatch batch, long bound) {
        if (!batch.isCompressed())
            return batch.sizeInBytes();
        if (!(batch instanceof DefaultRecordBatch current))
            return bound;
        try (InputStream records = current.recordInputStream(BufferSupplier.NO_CACHING)) {
            long bytes = 0;
            while (bytes < bound && records.read() >= 0)
                bytes += 1 + records.skip(bound - bytes);
            return bytes;
        } catch (IOException | KafkaException e) {
            return bound;
        }
    }

    ChannelState exceeded() {
        return DelegatedLink.refused("A broker's response is larger than the console's limit of "
                + DataSize.format(maxBytes) + ", which grows with the node's heap; use the command line");
    }
}
