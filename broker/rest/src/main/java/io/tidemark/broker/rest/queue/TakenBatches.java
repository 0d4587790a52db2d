package io.tidemark.broker.rest.queue;

import io.tidemark.broker.rest.read.BatchDecoder;
import io.tidemark.broker.rest.read.FetchedRecord;
import io.tidemark.replication.record.RecordBatch;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ShareFetchResponseData.AcquiredRecords;
import org.apache.kafka.common.message.ShareFetchResponseData.PartitionData;

/** What a leader has locked for one call: batches, with the ranges of their records that belong to the lock. */
record TakenBatches(Uuid topicId, long lockId, int lockMs, List<PartitionData> partitions) {
    /** Returns the locked records. Too slow for the event loop. */
    List<FetchedRecord> decode() {
        BatchDecoder decoder = new BatchDecoder();
        for (PartitionData partition : partitions) {
            for (RecordBatch batch : BatchDecoder.batches(partition.records())) {
                if (!batch.isControl())
                    decoder.decode(partition.partitionIndex(), batch,
                            offset -> deliveryCount(partition, offset) > 0,
                            Integer.MAX_VALUE, Long.MAX_VALUE);
            }
        }
        return decoder.records();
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

    /** Returns the locked offsets that have no record, since compaction has removed it from its batch. */
    List<Receipt> gaps(List<FetchedRecord> records) {
        Set<Receipt> found = records.stream().map(this::receipt).collect(Collectors.toSet());
        return partitions.stream()
                .flatMap(partition -> partition.acquiredRecords().stream()
                        .flatMapToLong(
                                range -> LongStream.rangeClosed(range.firstOffset(), range.lastOffset()))
                        .mapToObj(offset -> new Receipt(topicId, partition.partitionIndex(), offset, lockId)))
                .filter(each -> !found.contains(each)).toList();
    }
}
