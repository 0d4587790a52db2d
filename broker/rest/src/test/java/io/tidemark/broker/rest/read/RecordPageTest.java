package io.tidemark.broker.rest.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.record.RecordBatch;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

class RecordPageTest {
    private static final long PRODUCER = 7;

    /** A mirror copies such a log if its source has compacted a marker before it was copied. */
    @Test
    void anEmptiedMarkerDoesNotRevealTheRestOfAnAbortedTransaction() {
        ByteBuffer log = ByteBuffer.allocate(1_000).put(record(0));
        DefaultRecordBatch.writeEmptyHeader(log, RecordBatch.MAGIC, PRODUCER, (short) 0, -1, 1, 1, 0,
                TimestampType.CREATE_TIME, 0, true, true);
        log.put(record(2)).put(marker(3, ControlRecordType.ABORT));
        log.put(record(4)).put(marker(5, ControlRecordType.COMMIT));
        PartitionData data = new PartitionData().setRecords(MemoryRecords.readableRecords(log.flip()))
                .setAbortedTransactions(List.of(new AbortedTransaction().setProducerId(PRODUCER)));
        ReadOptions options = new ReadOptions(10, 1_000, 0, ShownFormat.STRING, ShownFormat.STRING);

        RecordPage page = RecordPage.of(
                new FetchedPartitions(new TreeMap<>(Map.of(0, 0L)), Map.of(0, data), null),
                _ -> 6, options, options.renderer("orders"));

        assertThat(page.records()).extracting(FetchedRecord::offset).containsExactly(4L);
        assertThat(page.progress()).containsEntry(0, new RecordPage.PartitionProgress(6, 6));
    }

    private static ByteBuffer record(long offset) {
        return MemoryRecords.withTransactionalRecords(offset, Compression.NONE, PRODUCER, (short) 0, 0, 0,
                new SimpleRecord(new byte[1])).buffer();
    }

    private static ByteBuffer marker(long offset, ControlRecordType type) {
        return MemoryRecords.withEndTransactionMarker(offset, 0, 0, PRODUCER, (short) 0,
                new EndTransactionMarker(type, 0)).buffer();
    }
}
