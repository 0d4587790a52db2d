package io.tidemark.controller.storage;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import io.tidemark.replication.log.PartitionLog;
import io.tidemark.replication.record.RecordBatch;
import java.io.IOException;
import java.util.List;
import org.apache.kafka.common.InvalidRecordException;

/**
 * Scans the whole log once when it is opened: requires that there is no gap and no damage and that terms never
 * decrease, and collects the configurations.
 */
final class RaftLogScan {
    private static final int CHUNK_BYTES = 1 << 20;

    private final PartitionLog log;
    private final List<ConfigurationEntry> configurations;
    private int term;

    RaftLogScan(PartitionLog log, List<ConfigurationEntry> configurations) {
        this.log = log;
        this.configurations = configurations;
    }

    /** @throws InvalidRecordException when the log must not be used */
    void run(long firstIndex) throws IOException {
        long next = firstIndex;
        while (next < log.logEndOffset()) {
            EntryChunk chunk = EntryReader.read(log, next, CHUNK_BYTES);
            if (chunk == null)
                throw new InvalidRecordException(
                        "there is no entry " + next + " before " + log.logEndOffset());
            for (; next < chunk.nextIndex(); next++) check(chunk.batch(next));
        }
    }

    private void check(RecordBatch batch) {
        if (batch.leaderEpoch() < term)
            throw new InvalidRecordException(
                    "entry " + batch.baseOffset() + " is of term " + batch.leaderEpoch() + " after " + term);
        term = batch.leaderEpoch();
        LogEntry entry = RaftRecord.read(batch);
        if (entry.getType() == EntryType.ENTRY_TYPE_CONFIGURATION)
            addConfiguration(entry);
    }

    private void addConfiguration(LogEntry entry) {
        Configuration old = entry.getOldPeers() == null ? new Configuration()
                : new Configuration(entry.getOldPeers(), entry.getOldLearners());
        configurations.add(new ConfigurationEntry(entry.getId().copy(),
                new Configuration(entry.getPeers(), entry.getLearners()), old));
    }
}
