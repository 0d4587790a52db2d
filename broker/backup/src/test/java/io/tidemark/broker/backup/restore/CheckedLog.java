package io.tidemark.broker.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.record.FollowerChecks;
import io.tidemark.replication.record.RecordBatch;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** A log in memory that applies a follower's checks, and reads what it gets with Kafka's parser. */
final class CheckedLog implements RestoredLog {
    private final int partition;
    private final Map<Long, List<Long>> open = new TreeMap<>();
    private final SortedSet<Long> committed = new TreeSet<>();
    private long nextOffset;
    private int epoch = -1;

    CheckedLog(int partition) {
        this.partition = partition;
    }

    /** Returns the offsets that a read_committed consumer gets once the open transactions are aborted. */
    List<Long> committed() {
        return List.copyOf(committed);
    }

    @Override
    public TopicPartition partition() {
        return new TopicPartition("orders", partition);
    }

    @Override
    public long nextOffset() {
        return nextOffset;
    }

    @Override
    public LogTail tail() {
        return new LogTail(epoch, open.entrySet().stream()
                .map(each -> new UnendedTransaction(each.getKey(), (short) 0, each.getValue().getFirst()))
                .toList());
    }

    @Override
    public void append(ByteBuffer batches) {
        assertThat(FollowerChecks.check(batches, batches.limit(), new RecordBatch(), nextOffset, epoch))
                .isNull();
        for (var batch : MemoryRecords.readableRecords(batches).batches()) {
            for (var record : batch) {
                if (batch.isControlBatch())
                    end(batch.producerId(), ControlRecordType.parse(record.key()));
                else if (batch.isTransactional())
                    open.computeIfAbsent(batch.producerId(), _ -> new ArrayList<>()).add(record.offset());
                else
                    committed.add(Long.parseLong(StandardCharsets.UTF_8.decode(record.value()).toString()));
            }
            nextOffset = batch.nextOffset();
            epoch = batch.partitionLeaderEpoch();
        }
    }

    private void end(long producer, ControlRecordType type) {
        List<Long> offsets = open.remove(producer);
        if (offsets != null && type == ControlRecordType.COMMIT)
            committed.addAll(offsets);
    }
}
