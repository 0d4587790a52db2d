package io.tidemark.deploy.adopt;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.replication.checkpoint.AtomicFile;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.directory.KafkaLogs;
import io.tidemark.replication.record.BatchScanner;
import io.tidemark.replication.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.VotersRecord;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.ControlRecordUtils;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;

/**
 * Reads Kafka's {@code __cluster_metadata-0}: the newest snapshot, and all of the log after it. The files have no high
 * watermark, but the most advanced voter could be elected, and would then commit its whole log.
 */
final class KafkaMetadataLog {
    static final String QUORUM_STATE = "quorum-state";

    /** Twice the size of Kafka's largest batch of metadata. */
    private static final int MAX_BATCH_BYTES = 16 << 20;
    private static final int MAX_QUORUM_STATE_BYTES = 64 << 10;
    private static final Pattern SNAPSHOT = Pattern.compile("(00\\d{18})-([01]\\d{9})\\.checkpoint");
    private static final Pattern STATIC_VOTER = Pattern.compile("\"voterId\"\\s*:\\s*(\\d{1,9})");

    private final Disk disk;
    private final Path directory;
    private final KafkaMetadata metadata;
    private final SortedMap<Integer, Uuid> voters = new TreeMap<>();
    private long endOffset;
    private int lastEpoch;
    private boolean hasFooter;

    private KafkaMetadataLog(Disk disk, Path directory, KafkaMetadata metadata) {
        this.disk = disk;
        this.directory = directory;
        this.metadata = metadata;
    }

    /** Replays the records into {@code metadata}. */
    static NodeReport.Quorum read(Disk disk, Path directory, KafkaMetadata metadata)
            throws IOException, CorruptStateFileException {
        KafkaMetadataLog log = new KafkaMetadataLog(disk, directory, metadata);
        log.readSnapshot();
        log.readSegments();
        if (log.voters.isEmpty())
            log.readStaticVoters();
        return new NodeReport.Quorum(log.lastEpoch, log.endOffset, log.voters);
    }

    private void readSnapshot() throws IOException, CorruptStateFileException {
        Matcher newest = disk.names(directory).stream().sorted(Comparator.reverseOrder())
                .map(SNAPSHOT::matcher)
                .filter(Matcher::matches).findFirst().orElse(null);
        if (newest == null)
            return;
        endOffset = Long.parseLong(newest.group(1));
        lastEpoch = Integer.parseInt(newest.group(2));
        Path file = directory.resolve(newest.group());
        scan(file, false, batch -> {
            // The snapshot at offset 0 has what this node was formatted with; only the first leader's copy took effect.
            if (endOffset > 0 || batch.isControl())
                replay(batch);
        });
        if (!hasFooter)
            throw new CorruptStateFileException(file, "the snapshot has no footer");
    }

    private void readSegments() throws IOException, CorruptStateFileException {
        NavigableMap<Long, Path> segments = KafkaLogs.segments(disk, directory);
        long snapshotEnd = endOffset;
        for (var segment : segments.tailMap(Objects.requireNonNullElse(segments.floorKey(snapshotEnd), 0L))
                .entrySet()) {
            if (segment.getKey() > endOffset)
                throw new CorruptStateFileException(segment.getValue(),
                        "the records from offset " + endOffset + " are missing before it");
            scan(segment.getValue(), segment.getKey().equals(segments.lastKey()), batch -> {
                if (batch.nextOffset() > snapshotEnd)
                    append(batch);
            });
        }
    }

    private void append(RecordBatch batch) {
        if (batch.baseOffset() != endOffset || batch.leaderEpoch() < lastEpoch)
            throw new IllegalArgumentException(
                    "it does not continue epoch " + lastEpoch + " at offset " + endOffset);
        replay(batch);
        endOffset = batch.nextOffset();
        lastEpoch = batch.leaderEpoch();
    }

    /** @param mayBeTorn whether the file may end with an interrupted write */
    private void scan(Path path, boolean mayBeTorn, Consumer<RecordBatch> batches)
            throws IOException, CorruptStateFileException {
        try (DiskFile file = disk.open(path, Disk.Mode.READ)) {
            int size = Math.clamp(file.size(), 0, Integer.MAX_VALUE);
            BatchScanner scanner = BatchScanner.ofBatches(file, size,
                    ByteBuffer.allocate(Math.min(size, MAX_BATCH_BYTES)));
            try {
                for (; scanner.peek() == BatchScanner.Found.BATCH; scanner.advance())
                    batches.accept(scanner.batch());
            } catch (RuntimeException e) { // Kafka's decoders throw several types, also this one itself.
                throw new CorruptStateFileException(path, "the batch at offset %d cannot be converted: %s"
                        .formatted(scanner.batch().baseOffset(),
                                Objects.requireNonNullElse(e.getMessage(), "a record is truncated")));
            }
            int end = scanner.position();
            if (end < size && (!mayBeTorn || scanner.skipDamage(0, Long.MAX_VALUE)))
                throw new CorruptStateFileException(path,
                        "the batch at byte " + end + " is damaged: " + scanner.damageReason());
        }
    }

    private void replay(RecordBatch batch) {
        if (batch.sizeInBytes() > MAX_BATCH_BYTES || batch.codec() != 0)
            throw new IllegalArgumentException(
                    "it is compressed, or larger than " + MAX_BATCH_BYTES + " bytes");
        for (Record each : MemoryRecords
                .readableRecords(batch.buffer().slice(batch.position(), batch.sizeInBytes())).records()) {
            if (batch.isControl())
                replayControl(each);
            else
                metadata.replay(new KafkaRecord(each.value()));
        }
    }

    private void replayControl(Record control) {
        switch (ControlRecordType.parse(control.key())) {
            case LEADER_CHANGE, SNAPSHOT_HEADER, KRAFT_VERSION -> {
            }
            case SNAPSHOT_FOOTER -> hasFooter = true;
            case KRAFT_VOTERS -> {
                voters.clear();
                for (VotersRecord.Voter voter : ControlRecordUtils.deserializeVotersRecord(control).voters())
                    voters.put(voter.voterId(), voter.voterDirectoryId());
            }
            case ABORT, COMMIT, UNKNOWN ->
                throw KafkaRecord.unknown("control record " + ControlRecordType.parseTypeId(control.key()));
        }
    }

    /** The node's properties have these voters too, but may have been edited since Kafka ran. */
    private void readStaticVoters() throws IOException, CorruptStateFileException {
        String state = new AtomicFile(disk, directory.resolve(QUORUM_STATE)).readText(MAX_QUORUM_STATE_BYTES);
        STATIC_VOTER.matcher(state == null ? "" : state).results()
                .forEach(voter -> voters.put(Integer.parseInt(voter.group(1)), Uuid.ZERO_UUID));
    }
}
