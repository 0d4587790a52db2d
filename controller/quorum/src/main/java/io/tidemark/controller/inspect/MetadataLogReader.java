package io.tidemark.controller.inspect;

import io.tidemark.common.port.Disk;
import io.tidemark.controller.storage.LoggedEntry;
import io.tidemark.replication.inspect.DumpSink;
import io.tidemark.replication.inspect.Finding;
import io.tidemark.replication.inspect.LogDump;
import io.tidemark.replication.inspect.LogRecord;
import io.tidemark.replication.inspect.PartitionFiles;
import io.tidemark.replication.producer.AbortedTransaction;
import io.tidemark.replication.producer.ProducerState;
import io.tidemark.replication.record.RecordBatch;
import java.io.IOException;
import java.nio.file.Path;

/** Reads the entries of a metadata log's segments. Not thread-safe. */
public final class MetadataLogReader {
    private final LogDump dump;

    /** @param fromOffset the first offset to read */
    public MetadataLogReader(Disk disk, long fromOffset, MetadataEntrySink sink) {
        this.dump = new LogDump(disk, fromOffset, true, new Records(sink));
    }

    /** Reads all segments. */
    public void run(PartitionFiles log) throws IOException {
        dump.partition(log);
    }

    /** Reads one segment. */
    public void run(Path segment) throws IOException {
        dump.file(segment);
    }

    /** Passes the records on; the dump does not produce the other elements. */
    private static final class Records implements DumpSink {
        private final MetadataEntrySink sink;
        private Path file = Path.of("");

        Records(MetadataEntrySink sink) {
            this.sink = sink;
        }

        @Override
        public void batch(Path inFile, int position, RecordBatch batch, boolean isIntact) {
            file = inFile;
        }

        @Override
        public void record(RecordBatch batch, LogRecord record) {
            sink.entry(
                    new MetadataEntrySink.EntryPosition(file, record.offset(), batch.leaderEpoch(),
                            record.timestampMs()),
                    LoggedEntry.of(record.key(), record.value()));
        }

        @Override
        public void damage(Finding finding) {
            sink.damage(finding);
        }

        @Override
        public void note(Finding finding) {
            sink.note(finding);
        }

        @Override
        public boolean wantsMore() {
            return sink.wantsMore();
        }

        @Override
        public void offsetEntry(Path index, long offset, int position) {
            // Not produced.
        }

        @Override
        public void timeEntry(Path index, long timestampMs, long offset) {
            // Not produced.
        }

        @Override
        public void aborted(Path index, AbortedTransaction aborted) {
            // Not produced.
        }

        @Override
        public void producer(Path snapshot, ProducerState producer) {
            // Not produced.
        }

        @Override
        public void epoch(Path checkpoint, int leaderEpoch, long startOffset) {
            // Not produced.
        }
    }
}
