package io.tidemark.broker.node;

import io.tidemark.common.metrics.MetricFamily;
import io.tidemark.common.metrics.MetricPage;
import io.tidemark.common.metrics.MetricSource;
import io.tidemark.common.system.OsDisk;
import io.tidemark.replication.directory.LogDirectory;
import io.tidemark.replication.journal.DirectoryWriter;
import io.tidemark.replication.journal.WriterCounts;
import java.util.List;

/** The metrics of the writers of the log directories. */
record WriterMetrics(List<LogDirectory> directories) implements MetricSource {
    private static final String DIRECTORY = "directory";
    private static final String TARGET = "target";
    private static final String JOURNAL = "journal";
    private static final String SEGMENT = "segment";
    private static final double NANOS_PER_SECOND = 1e9;

    @Override
    public void addTo(MetricPage page) {
        MetricFamily syncs = page.counter("tidemark_disk_syncs_total",
                "Syncs of the journal or of a segment that acknowledgements have waited for.", DIRECTORY,
                TARGET);
        MetricFamily seconds = page.counter("tidemark_disk_sync_seconds_total", "The time of those syncs.",
                DIRECTORY, TARGET);
        MetricFamily written = page.counter("tidemark_disk_written_bytes_total",
                "Bytes written to segments, and in addition to the journal.", DIRECTORY, TARGET);
        MetricFamily tailRoom = page.gauge("tidemark_disk_tail_room_bytes",
                "How many more unwritten bytes fit into memory before all writers of a log directory wait.",
                DIRECTORY);
        MetricFamily journalRoom = page.gauge("tidemark_disk_journal_room_bytes",
                "How many more bytes fit into the journal before a checkpoint must have ended.", DIRECTORY);
        page.gauge("tidemark_disk_freeing_bytes", "Bytes of deleted files that are still being freed.")
                .add(OsDisk.INSTANCE.freeingBytes());
        for (LogDirectory each : directories) {
            DirectoryWriter writer = each.writer();
            if (writer == null)
                continue;
            String directory = each.path().toString();
            WriterCounts counts = writer.counts();
            syncs.add(counts.journalSyncs().count(), directory, JOURNAL);
            syncs.add(counts.segmentSyncs().count(), directory, SEGMENT);
            seconds.add(counts.journalSyncs().nanos() / NANOS_PER_SECOND, directory, JOURNAL);
            seconds.add(counts.segmentSyncs().nanos() / NANOS_PER_SECOND, directory, SEGMENT);
            written.add(counts.journalBytes(), directory, JOURNAL);
            written.add(counts.segmentBytes(), directory, SEGMENT);
            tailRoom.add(Math.max(0, writer.tailRoomBytes()), directory);
            journalRoom.add(writer.journalRoomBytes(), directory);
        }
    }
}
