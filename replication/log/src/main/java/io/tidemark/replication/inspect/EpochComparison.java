package io.tidemark.replication.inspect;

import io.tidemark.common.id.OffsetAndEpoch;
import io.tidemark.replication.record.RecordBatch;
import java.nio.file.Path;
import java.util.List;

/**
 * Compares a log's leader epoch file with the epochs of its batches, which the caller reads in order. The file may be
 * behind the log until the log is flushed. Owned by one thread.
 */
final class EpochComparison {
    private final Path file;
    private final List<OffsetAndEpoch> entries;
    private final long trustedFrom;
    private final long trustedBelow;
    private final Findings findings;
    private int at = -1;
    private int latest = OffsetAndEpoch.NO_EPOCH;
    private boolean ended;

    /**
     * @param trustedFrom the log start offset; the file has no epochs before it
     * @param trustedBelow the offset below which the file must be complete
     */
    EpochComparison(Path file, List<OffsetAndEpoch> entries, long trustedFrom, long trustedBelow,
            Findings findings) {
        this.file = file;
        this.entries = entries;
        this.trustedFrom = trustedFrom;
        this.trustedBelow = trustedBelow;
        this.findings = findings;
    }

    /** Returns what is wrong with the epoch of the next batch itself; empty if nothing is. */
    String disorder(RecordBatch batch) {
        int epoch = batch.leaderEpoch();
        if (epoch >= 0 && epoch < latest)
            return "its leader epoch " + epoch + " is less than " + latest;
        latest = Math.max(latest, epoch);
        return "";
    }

    /** Compares the file with the next batch. */
    void compare(RecordBatch batch) {
        long base = batch.baseOffset();
        while (at + 1 < entries.size() && entries.get(at + 1).offset() <= base) at++;
        boolean isInFile = base >= trustedFrom && base < trustedBelow && batch.leaderEpoch() >= 0;
        if (ended || entries.isEmpty() || !isInFile)
            return;
        int expected = at < 0 ? OffsetAndEpoch.NO_EPOCH : entries.get(at).leaderEpoch();
        if (expected == batch.leaderEpoch())
            return;
        ended = true;
        findings.damage(new Finding(file, Finding.NOWHERE, base, "it says leader epoch " + expected
                + " for offset " + base + ", whose batch has " + batch.leaderEpoch()));
    }
}
