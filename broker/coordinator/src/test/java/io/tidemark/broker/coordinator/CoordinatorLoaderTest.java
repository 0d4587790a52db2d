package io.tidemark.broker.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.tidemark.replication.record.RecordBatch;
import java.lang.management.ManagementFactory;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;

class CoordinatorLoaderTest {
    @Test
    void theHeadersOfARecordTakeNoMemory() throws Exception {
        Header[] headers = {new RecordHeader("large", new byte[16 << 20])};
        MemoryRecords batch = MemoryRecords.withRecords(Compression.zstd().build(),
                new SimpleRecord(0, Utils.utf8("a"), new byte[1], headers));
        WordFormat format = new WordFormat();
        var replay = new CoordinatorLoader.Replay<>(format, 0, format.empty());
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        replay.visit(new RecordBatch().wrap(batch.buffer(), 0));
        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(8 << 20);
        assertThat(replay.state()).containsExactly("a");
    }
}
