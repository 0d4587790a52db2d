package io.tidemark.testing.cluster.liveness;

import io.tidemark.common.metadata.record.MetadataBatch;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.PartitionChanged;
import io.tidemark.common.metadata.record.PartitionCreated;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.controller.inspect.MetadataLogReplay;
import io.tidemark.controller.storage.LoggedEntry;
import java.util.function.Consumer;
import org.apache.kafka.common.record.internal.Record;

/** Passes the entries of Tidemark's metadata log to a tally, except those that the nodes ignore. */
final class TidemarkChanges implements Consumer<Record> {
    private final MetadataLogReplay replay = new MetadataLogReplay(null);
    private final DisruptionTally tally;

    TidemarkChanges(DisruptionTally tally) {
        this.tally = tally;
    }

    @Override
    public void accept(Record record) {
        LoggedEntry entry = LoggedEntry.of(record.key(), record.value());
        if (entry instanceof LoggedEntry.Unreadable(String why))
            throw new IllegalStateException("Metadata entry " + record.offset() + " is unreadable: " + why);
        if (replay.step(record.offset(), entry) instanceof MetadataLogReplay.ReplayResult.Ignored)
            return;
        if (entry instanceof LoggedEntry.Events(MetadataBatch batch))
            batch.getRecordsList().forEach(this::count);
    }

    private void count(MetadataRecord record) {
        if (record.hasBrokerFenced())
            tally.setFenced(record.getBrokerFenced().getBrokerId(), true);
        else if (record.hasBrokerUnfenced())
            tally.setFenced(record.getBrokerUnfenced().getBrokerId(), false);
        else if (record.hasPartitionCreated())
            created(record.getPartitionCreated());
        else if (record.hasPartitionChanged())
            changed(record.getPartitionChanged());
    }

    private void created(PartitionCreated record) {
        tally.created(new DisruptionTally.Key(UuidValues.toUuid(record.getTopicId()), record.getPartition()),
                record.getReplicasList(), record.getIsrList(), record.getLeader());
    }

    private void changed(PartitionChanged record) {
        boolean setsIsr = record.getIsrCount() > 0
                || record.getEmptiedList().contains(PartitionChanged.ISR_FIELD_NUMBER);
        tally.changed(new DisruptionTally.Key(UuidValues.toUuid(record.getTopicId()), record.getPartition()),
                new DisruptionTally.Fields(record.getReplicasCount() > 0 ? record.getReplicasList() : null,
                        setsIsr ? record.getIsrList() : null,
                        record.hasLeader() ? record.getLeader() : null));
    }
}
