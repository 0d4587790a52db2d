package io.tidemark.testing.cluster.liveness;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;

/** The metadata logs of both products. They have the same segments and batches, and different records. */
public enum MetadataLogFormat {
    TIDEMARK(1), KAFKA(0);

    /** The name of the metadata log in a log directory. */
    public static final String DIRECTORY = "__cluster_metadata-0";

    private record Counted(int lastTerm, long lastOffset, Disruptions disruptions) {}

    private final long firstOffset;

    MetadataLogFormat(long firstOffset) {
        this.firstOffset = firstOffset;
    }

    /**
     * Counts the disruptions since a cluster's first start, in the most advanced log. The nodes may be running.
     *
     * @param logDirectories the log directories of the nodes; those without a metadata log are skipped
     */
    public Disruptions count(List<Path> logDirectories) throws IOException {
        return count(logDirectories, _ -> true);
    }

    /** The same with the ISR exits and elections of some topics only. */
    public Disruptions count(List<Path> logDirectories, Predicate<Uuid> isCounted) throws IOException {
        List<Counted> logs = new ArrayList<>();
        for (Path each : logDirectories)
            logs.add(countIn(batches(each.resolve(DIRECTORY)), new DisruptionTally(isCounted)));
        return Collections
                .max(logs, Comparator.comparingInt(Counted::lastTerm).thenComparingLong(Counted::lastOffset))
                .disruptions();
    }

    private Counted countIn(List<RecordBatch> batches, DisruptionTally tally) {
        if (batches.isEmpty())
            return new Counted(-1, -1, tally.total(false));
        Consumer<Record> changes = this == KAFKA ? new KafkaChanges(tally) : new TidemarkChanges(tally);
        for (RecordBatch batch : batches) {
            tally.term(batch.partitionLeaderEpoch());
            if (!batch.isControlBatch())
                batch.forEach(changes);
        }
        return new Counted(batches.getLast().partitionLeaderEpoch(), batches.getLast().lastOffset(),
                tally.total(batches.getFirst().baseOffset() <= firstOffset));
    }

    /** Reads copies of the files, since Kafka's {@code FileRecords} syncs and trims a file when it is closed. */
    private static List<RecordBatch> batches(Path log) throws IOException {
        List<RecordBatch> batches = new ArrayList<>();
        if (!Files.isDirectory(log))
            return batches;
        try (Stream<Path> files = Files.list(log)) {
            for (Path segment : files.filter(each -> each.toString().endsWith(".log")).sorted().toList())
                MemoryRecords.readableRecords(ByteBuffer.wrap(Files.readAllBytes(segment))).batches()
                        .forEach(batches::add);
        }
        return batches;
    }
}
