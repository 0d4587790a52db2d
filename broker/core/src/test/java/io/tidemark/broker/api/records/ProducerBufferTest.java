package io.tidemark.broker.api.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.flow.Patience;
import io.tidemark.replication.record.RecordBatch;
import java.util.Arrays;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProducerBufferTest {
    @ParameterizedTest
    @CsvSource({"OLD, 30000", "CURRENT, 120000"})
    void fullBufferDrainsWithinTheTimeout(ProducerBuffer buffer, long timeoutMs) {
        Patience patience = buffer.patience(batch(100, 150), 1);
        assertThat(patience.graceMs() + 2_048 * patience.intervalMs()).isBetween(timeoutMs * 3 / 4,
                timeoutMs * 9 / 10);
    }

    @ParameterizedTest
    @CsvSource({"1, 900000, 1, 10", "1000, 1000, 1, 620", "100, 100, 8, 80"})
    void requestWaitsForEachBatchThatItFrees(int records, int bytes, int batches, long ms) {
        assertThat(ProducerBuffer.OLD.patience(batch(records, bytes), batches).intervalMs()).isEqualTo(ms);
    }

    private static RecordBatch batch(int records, int bytes) {
        SimpleRecord[] all = new SimpleRecord[records];
        Arrays.fill(all, new SimpleRecord(0, new byte[bytes]));
        return new RecordBatch().wrap(MemoryRecords.withRecords(Compression.NONE, all).buffer(), 0);
    }
}
