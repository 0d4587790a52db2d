package io.tidemark.replication.inspect;

import io.tidemark.common.id.OffsetAndEpoch;
import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.directory.PartitionDirectoryView;
import io.tidemark.replication.inspect.PartitionFiles.OffsetFile;
import io.tidemark.replication.record.BatchScanner;
import io.tidemark.replication.record.BatchScanner.Found;
import io.tidemark.replication.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;

/** Passes the content of a log's files to a sink, item by item. Owned by one thread; blocks. */
public final class LogDump {
    private final Disk disk;
    private final long fromOffset;
    private final boolean withRecords;
    private final DumpSink sink;
    private final ByteBuffer window = PartitionCheck.newWindow();
    private ByteBuffer large = ByteBuffer.allocate(0);

    /**
     * @param fromOffset the first offset to dump
     * @param withRecords whether to decode the records of the batches
     */
    public LogDump(Disk disk, long fromOffset, boolean withRecords, DumpSink sink) {
        this.disk = disk;
        this.fromOffset = fromOffset;
        this.withRecords = withRecords;
        this.sink = sink;
    }

    /** Dumps a partition's batches, and, without records, also its leader epochs and its latest producer snapshot. */
    public void partition(PartitionFiles partition) throws IOException {
        if (!withRecords)
            showEpochs(partition);
        List<OffsetFile> segments = partition.files(LogFileKind.LOG);
        for (int i = 0; i < segments.size() && sink.wantsMore(); i++) {
            boolean isLast = i == segments.size() - 1;
            if (!isLast && segments.get(i + 1).offset() <= fromOffset)
                continue;
            showLog(segments.get(i), isLast && !partition.checkpointed().stoppedCleanly());
        }
        List<OffsetFile> snapshots = partition.files(LogFileKind.SNAPSHOT);
        if (!withRecords && !snapshots.isEmpty())
            showSnapshot(partition.view(), snapshots.getLast());
    }

    /** Dumps one file, whose kind depends on its name. */
    public void file(Path file) throws IOException {
        String name = String.valueOf(file.getFileName());
        LogFileKind kind = LogFileKind.of(name);
        Path directory = file.getParent();
        if (kind == null || directory == null)
            throw new NotALogException(
                    file + " is not a log file: its name is not 20 digits and .log, .index, .timeindex, .txnindex or .snapshot");
        OffsetFile offsetFile = new OffsetFile(file, kind, kind.offsetIn(name));
        switch (kind) {
            case LOG -> showLog(offsetFile, true);
            case OFFSET_INDEX, TIME_INDEX, TRANSACTION_INDEX -> showIndex(offsetFile);
            case SNAPSHOT -> showSnapshot(new PartitionDirectoryView(disk, directory), offsetFile);
        }
    }

    // ---- batches

    private void showLog(OffsetFile segment, boolean mayMove) throws IOException {
        long size = disk.size(segment.path());
        if (size == 0)
            return;
        int limit = (int) Math.min(size, Integer.MAX_VALUE);
        try (DiskFile file = disk.open(segment.path(), Disk.Mode.READ)) {
            BatchScanner scanner = BatchScanner.ofHeaders(file, limit, window);
            long next = segment.offset();
            Found found = scanner.peek();
            while (found != Found.END && sink.wantsMore()) {
                if (found == Found.BATCH)
                    next = scanner.batch().nextOffset();
                boolean canContinue = found == Found.BATCH
                        && (next <= fromOffset || show(segment, file, scanner));
                if (canContinue)
                    scanner.advance();
                else if (!skipDamage(segment, scanner, next, limit, mayMove))
                    return;
                found = scanner.peek();
            }
        }
    }

    /** Dumps the current batch; returns whether it is intact. */
    private boolean show(OffsetFile segment, DiskFile file, BatchScanner scanner) throws IOException {
        int position = scanner.position();
        boolean isIntact = scanner.loadWhole() == Found.BATCH;
        sink.batch(segment.path(), position, scanner.batch(), isIntact);
        if (isIntact && withRecords)
            showRecords(segment, file, scanner);
        return isIntact;
    }

    private boolean skipDamage(OffsetFile segment, BatchScanner scanner, long next, int limit,
            boolean mayMove)
            throws IOException {
        Finding finding = new Finding(segment.path(), scanner.position(), next, scanner.damageReason());
        boolean canContinue = scanner.skipDamage(segment.offset(), segment.offset() + Integer.MAX_VALUE);
        if (canContinue || !mayMove) {
            sink.damage(finding);
        } else {
            sink.note(new Finding(segment.path(), finding.position(), next,
                    "tail being written, or torn by a crash: its last " + (limit - finding.position())
                            + " bytes are not a complete batch (" + finding.description() + ")"));
        }
        return canContinue;
    }

    private void showRecords(OffsetFile segment, DiskFile file, BatchScanner scanner) throws IOException {
        int size = scanner.batch().sizeInBytes();
        int position = scanner.position();
        try {
            RecordBatch whole = wholeBatch(file, position, size);
            try (RecordReader reader = new RecordReader(whole)) {
                for (LogRecord record = reader.next(); record != null
                        && sink.wantsMore(); record = reader.next()) {
                    if (record.offset() >= fromOffset)
                        sink.record(whole, record);
                }
            }
        } catch (UnreadableRecordsException e) {
            sink.damage(new Finding(segment.path(), position, scanner.batch().baseOffset(),
                    "its records cannot be read, although its checksum is right: " + e.getMessage()));
        }
    }

    private RecordBatch wholeBatch(DiskFile file, int position, int size)
            throws IOException, UnreadableRecordsException {
        if (size > RecordReader.MAX_BATCH_BYTES)
            throw new UnreadableRecordsException("a batch of " + size + " bytes is too large to be opened");
        if (size > large.capacity())
            large = ByteBuffer.allocate(Math.max(size, 1 << 16));
        large.clear().limit(size);
        if (file.read(large, position) < size)
            throw new UnreadableRecordsException("the file was truncated");
        return new RecordBatch().wrap(large.flip(), 0);
    }

    // ---- other files

    private void showIndex(OffsetFile index) throws IOException {
        try (IndexScan scan = IndexScan.open(disk, index.path(), index.kind(), index.offset())) {
            while (sink.wantsMore() && scan.next()) {
                if (index.kind() == LogFileKind.TRANSACTION_INDEX || !scan.isBlank())
                    showEntry(index, scan);
            }
            if (scan.bytesLeftOver() > 0)
                sink.damage(Finding.of(index.path(), "its last " + scan.bytesLeftOver()
                        + " bytes are not a complete entry"));
        }
    }

    private void showEntry(OffsetFile index, IndexScan scan) {
        switch (index.kind()) {
            case OFFSET_INDEX -> sink.offsetEntry(index.path(), scan.offset(), scan.position());
            case TIME_INDEX -> sink.timeEntry(index.path(), scan.timestampMs(), scan.offset());
            case TRANSACTION_INDEX -> sink.aborted(index.path(), scan.aborted());
            case LOG, SNAPSHOT -> throw new IllegalArgumentException(index.kind() + " is not an index");
        }
    }

    private void showSnapshot(PartitionDirectoryView view, OffsetFile snapshot) throws IOException {
        try {
            view.producers(snapshot.offset(), producer -> {
                if (sink.wantsMore())
                    sink.producer(snapshot.path(), producer);
            });
        } catch (CorruptStateFileException e) {
            sink.damage(Finding.of(e));
        }
    }

    private void showEpochs(PartitionFiles partition) throws IOException {
        try {
            for (OffsetAndEpoch epoch : partition.view().leaderEpochs()) {
                if (sink.wantsMore())
                    sink.epoch(partition.view().leaderEpochsFile(), epoch.leaderEpoch(), epoch.offset());
            }
        } catch (CorruptStateFileException e) {
            sink.damage(Finding.of(e));
        }
    }
}
