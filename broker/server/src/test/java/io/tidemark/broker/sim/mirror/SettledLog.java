package io.tidemark.broker.sim.mirror;

import io.tidemark.broker.mirror.verify.ComparedLog;
import io.tidemark.replication.cursor.BatchCursor;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.partition.History;
import io.tidemark.replication.record.LogRead;
import java.util.List;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** A leader's log as one side of a verification, while the simulation stands still. */
record SettledLog(PartitionLog log) implements ComparedLog {
    private static final int FETCH_BYTES = 3_000;

    @Override
    public LogEnds ends() {
        return new LogEnds(log.logStartOffset(), log.lastStableOffset(), log.highWatermark());
    }

    @Override
    public LogPiece read(long offset) {
        if (!(log.read(offset, log.lastStableOffset(), FETCH_BYTES,
                true) instanceof LogRead.Records(var region)))
            return new EmptyBelow(log.lastStableOffset());
        List<AbortedTransaction> aborted = log.abortedTransactions(offset, region).stream()
                .map(each -> new AbortedTransaction().setProducerId(each.producerId())
                        .setFirstOffset(each.firstOffset()))
                .toList();
        return new ServedBatches(BatchCursor.of(new PartitionData().setAbortedTransactions(aborted)
                .setRecords(MemoryRecords.readableRecords(History.bytes(region)))));
    }

    @Override
    public void pause(long ms) {
        throw new AssertionError("a verification waits for a copy that has caught up");
    }
}
