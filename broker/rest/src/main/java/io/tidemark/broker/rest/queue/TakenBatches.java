package io.tidemark.broker.rest.queue;

import io.tidemark.broker.rest.call.RestError;
import io.tidemark.broker.rest.read.BatchDecoder;
import io.tidemark.broker.rest.read.FetchedRecord;
import io.tidemark.replication.cursor.BatchCursor;
import io.tidemark.replication.record.RecordBatch;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ShareFetchResponseData.AcquiredRecords;
import org.apache.kafka.common.message.ShareFetchResponseData.PartitionData;
import org.apache.kafka.common.record.internal.MemoryRecords;

/**
 * What a leader has locked for one call: batches, with the ranges of their records that belong to the lock. Of a batch that is
 * too large for the heap, there is only the header.
 */
record TakenBatches(Uuid topicId, long lockId, int lockMs, List<PartitionData> partitions) {
    /**
     * What becomes of the locked offsets. Each is in one of the lists.
     *
     * @param records those for the reply
     * @param gaps those without a record, since compaction has removed it from its batch
     * @param surplus those for which the reply has no room
     */
    record Selection(List<FetchedRecord> records, List<Receipt> gaps, List<Receipt> surplus) {}

    /** Decodes as many of the locked records as fit into a reply. Too slow for the event loop. */
    Selection select() {
        BatchDecoder decoder = new BatchDecoder();
        Map<Integer, Long> reached = new HashMap<>();
        for (PartitionData each : partitions)
            reached.put(each.partitionIndex(), decode(each, decoder));
        Set<Receipt> found = decoder.records().stream().map(this::receipt).collect(Collectors.toSet());
        List<Receipt> gaps = new ArrayList<>();
        List<Receipt> surplus = new ArrayList<>();
        for (Receipt each : receipts()) {
            if (!found.contains(each))
                (each.offset() < reached.getOrDefault(each.partition(), 0L) ? gaps : surplus).add(each);
        }
        return new Selection(decoder.records(), gaps, surplus);
    }

    /** Returns the offset below which the decoder has all locked records of a partition. */
    private static long decode(PartitionData partition, BatchDecoder decoder) {
        LongPredicate isLocked = offset -> deliveryCount(partition, offset) > 0;
        ByteBuffer bytes = ((MemoryRecords) partition.records()).buffer().slice();
        if (bytes.remaining() == RecordBatch.HEADER_BYTES) {
            RecordBatch header = new RecordBatch().wrap(bytes, 0);
            if (header.sizeInBytes() > RecordBatch.HEADER_BYTES)
                return omit(partition, header, decoder, "The record's batch has " + header.sizeInBytes()
                        + " bytes, which is more than this node's heap allows over HTTP; read it with a Kafka client.");
        }
        for (BatchCursor batches = BatchCursor.of(bytes); batches.next();) {
            RecordBatch batch = batches.batch();
            try {
                long reached = batch.isControl() ? batch.nextOffset()
                        : decoder.decode(partition.partitionIndex(), batch, isLocked, Integer.MAX_VALUE,
                                BatchDecoder.MAX_DECODED_BYTES);
                if (reached < batch.nextOffset())
                    return reached;
            } catch (RestError damaged) {
                return omit(partition, batch, decoder, damaged.message());
            }
        }
        return Long.MAX_VALUE;
    }

    /** Adds the locked records of a batch that cannot be read, without their content; returns its next offset. */
    private static long omit(PartitionData partition, RecordBatch batch, BatchDecoder decoder, String why) {
        lockedOffsets(partition).filter(each -> each >= batch.baseOffset() && each < batch.nextOffset())
                .forEach(each -> decoder.addUnlessDecoded(
                        FetchedRecord.omitted(partition.partitionIndex(), each, batch.maxTimestamp(), why)));
        return batch.nextOffset();
    }

    int deliveryCount(FetchedRecord record) {
        return partitions.stream().filter(each -> each.partitionIndex() == record.partition())
                .mapToInt(each -> deliveryCount(each, record.offset())).sum();
    }

    /** Returns 0 for a record that is not locked. */
    private static int deliveryCount(PartitionData partition, long offset) {
        for (AcquiredRecords range : partition.acquiredRecords()) {
            if (offset <= range.lastOffset())
                return offset < range.firstOffset() ? 0 : range.deliveryCount();
        }
        return 0;
    }

    Receipt receipt(FetchedRecord record) {
        return new Receipt(topicId, record.partition(), record.offset(), lockId);
    }

    /** Returns those of all locked offsets. */
    List<Receipt> receipts() {
        return partitions.stream().flatMap(partition -> lockedOffsets(partition)
                .mapToObj(offset -> new Receipt(topicId, partition.partitionIndex(), offset, lockId)))
                .toList();
    }

    private static LongStream lockedOffsets(PartitionData partition) {
        return partition.acquiredRecords().stream()
                .flatMapToLong(range -> LongStream.rangeClosed(range.firstOffset(), range.lastOffset()));
    }
}
