package io.tidemark.broker.sim;

import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.partition.History;
import io.tidemark.replication.record.LogRead;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.record.internal.Record;

/**
 * Determines the committed records of a log from its markers alone, without any state that the product keeps beside
 * the log.
 */
final class CommittedRecords {
    /** The indexes in {@code values} of the records of each open transaction, by producer id. */
    private final Map<Long, List<Integer>> open = new HashMap<>();
    private final List<Integer> values = new ArrayList<>();
    private final List<Boolean> isCommitted = new ArrayList<>();

    private CommittedRecords() {}

    /** Returns the values of the committed records, in order. */
    static List<Integer> of(PartitionLog log) {
        CommittedRecords records = new CommittedRecords();
        long next = log.logStartOffset();
        while (next < log.logEndOffset())
            next = records.read(log, next);
        List<Integer> found = new ArrayList<>();
        for (int i = 0; i < records.values.size(); i++) {
            if (records.isCommitted.get(i))
                found.add(records.values.get(i));
        }
        return found;
    }

    private long read(PartitionLog log, long from) {
        if (!(log.read(from, log.logEndOffset(), 10_000, true) instanceof LogRead.Records records))
            throw new AssertionError(log.directory() + " cannot be read at " + from);
        long next = from;
        for (MutableRecordBatch batch : MemoryRecords.readableRecords(History.bytes(records.region()))
                .batches()) {
            if (batch.isControlBatch())
                end(batch);
            else
                for (Record each : batch)
                    add(batch, each.value().getInt(0));
            next = batch.nextOffset();
        }
        return next;
    }

    private void add(MutableRecordBatch batch, int value) {
        if (batch.isTransactional())
            open.computeIfAbsent(batch.producerId(), _ -> new ArrayList<>()).add(values.size());
        values.add(value);
        isCommitted.add(!batch.isTransactional());
    }

    private void end(MutableRecordBatch marker) {
        List<Integer> ended = open.remove(marker.producerId());
        if (ended != null
                && ControlRecordType.parse(marker.iterator().next().key()) == ControlRecordType.COMMIT)
            ended.forEach(index -> isCommitted.set(index, true));
    }
}
