package io.tidemark.broker.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.replication.record.LogRegion;
import io.tidemark.replication.record.SharedFile;
import io.tidemark.sim.SimulatedDisk;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.pcollections.PVector;

class RegionReplayTest {
    @Test
    void theHeadersOfARecordTakeNoMemory() throws Exception {
        Header[] headers = {new RecordHeader("large", new byte[16 << 20])};
        MemoryRecords batch = MemoryRecords.withRecords(Compression.zstd().build(),
                new SimpleRecord(0, Utils.utf8("a"), new byte[1], headers));
        WordFormat format = new WordFormat();
        RegionReplay<PVector<String>, String> replay = new RegionReplay<>(format, 0, format.empty());
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        try (DiskFile file = new SimulatedDisk(1).open(Path.of("/log"), Disk.Mode.APPEND)) {
            file.append(batch.buffer());
            long before = threads.getCurrentThreadAllocatedBytes();

            replay.run(new LogRegion(new SharedFile(file), 0, batch.sizeInBytes(), 1));

            assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(8 << 20);
        }
        assertThat(replay.state()).containsExactly("a");
    }
}
