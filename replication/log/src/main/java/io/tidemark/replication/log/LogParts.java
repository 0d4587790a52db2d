package io.tidemark.replication.log;

import io.tidemark.replication.checkpoint.LeaderEpochs;
import io.tidemark.replication.log.segment.SegmentFiles;
import io.tidemark.replication.log.segment.SegmentList;
import java.util.function.Supplier;

/**
 * The parts of one log. Each owns its share of the log's state, and uses only parts that are listed before it. No part
 * knows this record: an operation on a log, such as {@link LogTruncation}, takes the parts that it needs from here.
 */
record LogParts(SegmentFiles files, SegmentList segments, LeaderEpochs epochs, OffsetBounds offsets,
        LogAvailability availability, UnsyncedChanges unsynced, LogIntegrity integrity,
        AbortedTransactions aborted, LogProducers producers, LogAppender appender, LogReader reader,
        LogFlushing flushing, LogRetention retention, LogCompaction compaction) {
    /** @param config returns the log's current configuration */
    static LogParts of(SegmentFiles files, SegmentList segments, LeaderEpochs epochs,
            Supplier<LogConfig> config) {
        var offsets = new OffsetBounds();
        var availability = new LogAvailability(files);
        var unsynced = new UnsyncedChanges(files, epochs);
        var integrity = new LogIntegrity(files, segments, offsets, unsynced, config);
        var aborted = new AbortedTransactions(files, segments, unsynced, integrity);
        var producers = new LogProducers(files, segments, offsets, aborted, unsynced);
        var appender = new LogAppender(files, segments, epochs, offsets, unsynced, integrity, producers,
                config);
        return new LogParts(files, segments, epochs, offsets, availability, unsynced, integrity, aborted,
                producers, appender, new LogReader(segments, epochs, offsets, availability, integrity),
                new LogFlushing(files, segments, offsets, availability, unsynced, aborted, producers,
                        appender, config),
                new LogRetention(files, segments, epochs, offsets, unsynced, producers, appender, config),
                new LogCompaction(files, segments, offsets, integrity, aborted, producers, appender, config));
    }
}
