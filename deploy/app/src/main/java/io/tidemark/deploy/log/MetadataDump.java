package io.tidemark.deploy.log;

import io.tidemark.common.config.ConfigRedactor;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.record.MetadataBatch;
import io.tidemark.common.metadata.text.EventFormatter;
import io.tidemark.common.port.Disk;
import io.tidemark.common.system.IoReason;
import io.tidemark.controller.inspect.MetadataDirectory;
import io.tidemark.controller.inspect.MetadataEntrySink;
import io.tidemark.controller.inspect.MetadataLogReader;
import io.tidemark.controller.inspect.MetadataLogReplay;
import io.tidemark.controller.inspect.MetadataLogReplay.ReplayResult;
import io.tidemark.controller.storage.LoggedEntry;
import io.tidemark.controller.storage.MalformedImageFile;
import io.tidemark.controller.storage.SegmentLogStorage;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.directory.PartitionDirectoryView;
import io.tidemark.replication.inspect.Finding;
import io.tidemark.replication.inspect.PartitionFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Dumps the quorum's log event by event. Replays the log from the end of the newest snapshot, or from its first entry,
 * to show previous values and to mark batches that are ignored.
 */
final class MetadataDump implements MetadataEntrySink {
    private final Disk disk;
    private final long from;
    private final DumpLimit limit;
    private final EventSink sink;
    private MetadataLogReplay metadataLogReplay = new MetadataLogReplay(null);
    private EventFormatter formatter = new EventFormatter(ConfigRedactor::redact, metadataLogReplay);
    private @Nullable ClusterImage snapshot;
    private boolean hasNotedUnknownState;
    private Path lastFile = Path.of("");

    /**
     * Creates a dump.
     *
     * @param from the first offset that is shown
     * @param sink receives events, and findings as for any other log
     */
    MetadataDump(Disk disk, long from, DumpLimit limit, EventSink sink) {
        this.disk = disk;
        this.from = from;
        this.limit = limit;
        this.sink = sink;
    }

    /** Whether a directory has a log of Tidemark's controllers, and not one of Kafka's. */
    static boolean isFor(Disk disk, @Nullable Path directory) throws IOException {
        if (directory == null
                || !SegmentLogStorage.DIRECTORY_NAME.equals(String.valueOf(directory.getFileName())))
            return false;
        try {
            return new PartitionDirectoryView(disk, directory).standaloneCheckpoint() != null;
        } catch (CorruptStateFileException e) {
            return true;
        }
    }

    /** Dumps a whole log. */
    void log(PartitionFiles log) throws IOException {
        begin(log.directory());
        Long start = log.checkpointed().logStartOffset();
        ClusterImage known = snapshot;
        boolean startsAtSnapshot = known != null && known.endOffset() <= from;
        long first = startsAtSnapshot ? Objects.requireNonNull(known).endOffset() : start == null ? 0 : start;
        new MetadataLogReader(disk, first, this).run(log);
        if (wantsMore() && !lastFile.toString().isEmpty())
            sink.note(
                    new Finding(lastFile, Finding.NOWHERE, Finding.NOWHERE, "the last entries may not be "
                            + "committed, and could still be replaced: up to where they are is not on disk"));
    }

    /** Dumps one segment. */
    void segment(Path file) throws IOException {
        begin(Objects.requireNonNull(file.getParent()));
        new MetadataLogReader(disk, 0, this).run(file);
    }

    private void begin(Path directory) throws IOException {
        MetadataDirectory metadata = new MetadataDirectory(disk, directory);
        Optional<MetadataDirectory.Snapshot> newest = metadata.newestSnapshot();
        if (newest.isPresent()) {
            Path file = newest.get().file();
            try {
                snapshot = metadata.read(newest.get());
            } catch (MalformedImageFile e) {
                sink.note(
                        new Finding(file, Finding.NOWHERE, Finding.NOWHERE, String.valueOf(e.getMessage())));
            } catch (IOException e) {
                sink.note(new Finding(file, Finding.NOWHERE, Finding.NOWHERE, IoReason.of(e)));
            }
        }
        metadataLogReplay = new MetadataLogReplay(snapshot);
        formatter = new EventFormatter(ConfigRedactor::redact, metadataLogReplay);
    }

    @Override
    public void entry(EntryPosition entryPosition, LoggedEntry entry) {
        lastFile = entryPosition.file();
        ClusterImage before = metadataLogReplay.before(entryPosition.offset());
        ReplayResult replayResult = metadataLogReplay.step(entryPosition.offset(), entry);
        if (entryPosition.offset() < from)
            return;
        if (before == null)
            noteUnknownState(entryPosition);
        else
            hasNotedUnknownState = false;
        switch (entry) {
            case LoggedEntry.Events(MetadataBatch batch) -> show(entryPosition, batch, before, replayResult);
            case LoggedEntry.NoOp _ ->
                raftEntry(entryPosition, "no-op", "nothing happened, as in the first entry of "
                        + "a leader");
            case LoggedEntry.Configuration configuration -> raftEntry(entryPosition, "configuration",
                    "the quorum is " + String.join(", ", configuration.lines()));
            case LoggedEntry.Unreadable(String why) -> {
                limit.damageFound();
                raftEntry(entryPosition, "unreadable", why);
            }
        }
    }

    private void raftEntry(EntryPosition entryPosition, String kind, String text) {
        sink.raftEntry(entryPosition, kind, text);
        limit.eventShown();
    }

    private void show(EntryPosition entryPosition, MetadataBatch batch, @Nullable ClusterImage before,
            ReplayResult replayResult) {
        if (replayResult instanceof ReplayResult.Contradicts)
            limit.damageFound();
        ClusterImage state = before;
        for (int i = 0; i < batch.getRecordsCount() && limit.wantsMore(); i++) {
            sink.event(entryPosition, batch, i, replayResult,
                    formatter.format(batch.getRecordsList(), i, state));
            limit.eventShown();
            if (state != null && replayResult instanceof ReplayResult.Replayed)
                state = state.replay(batch.getRecords(i));
        }
    }

    private void noteUnknownState(EntryPosition entryPosition) {
        if (hasNotedUnknownState)
            return;
        hasNotedUnknownState = true;
        ClusterImage known = snapshot;
        String until = known == null || known.endOffset() <= entryPosition.offset() ? ""
                : " up to offset " + (known.endOffset() - 1);
        sink.note(new Finding(entryPosition.file(), Finding.NOWHERE, entryPosition.offset(),
                "what was before this is not "
                        + "known, so" + until
                        + " what things were is shown as ?, and batches that are ignored are not "
                        + "marked"));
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
        return limit.wantsMore();
    }
}
