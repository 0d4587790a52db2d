package io.tidemark.broker.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.backup.job.BackupJob;
import io.tidemark.broker.backup.job.LogLimit;
import io.tidemark.broker.backup.job.RestoreStep;
import io.tidemark.broker.backup.point.MemoryObjects;
import io.tidemark.broker.backup.store.BlockAddress;
import io.tidemark.broker.backup.store.BlockKind;
import io.tidemark.broker.backup.store.BlockReader;
import io.tidemark.broker.backup.store.BlockWriter;
import io.tidemark.broker.backup.store.LogExtent;
import io.tidemark.broker.backup.store.PointName;
import io.tidemark.broker.backup.store.RestorePoint;
import io.tidemark.broker.backup.store.SavedLog;
import io.tidemark.broker.backup.store.SavedTopic;
import io.tidemark.broker.backup.store.TransferWindow;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedClock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** A point of the topic "orders" whose batches and extents a test lays out. A record's value is its offset. */
final class HandmadePoint {
    static final Uuid TOPIC_ID = new Uuid(1, 1);
    private static final String HISTORY = "0123456789ab";

    /** Collects batches, which {@link #seal} turns into an extent. */
    final class HandmadeLog {
        private final SavedLog.Builder saved;
        private final List<ByteBuffer> batches = new ArrayList<>();
        private long sealedEnd;
        private long nextOffset;

        HandmadeLog(int partition) {
            saved = SavedLog.newBuilder().setTopicId(TOPIC_ID.toString()).setPartition(partition);
        }

        long nextOffset() {
            return nextOffset;
        }

        /** Adds one compressed batch with a record for each timestamp. */
        HandmadeLog plain(long... timesMs) {
            return add(MemoryRecords.withRecords(nextOffset, Compression.gzip().build(), 0, records(timesMs)),
                    timesMs.length);
        }

        HandmadeLog send(long producer, int epoch, long timeMs) {
            return add(MemoryRecords.withTransactionalRecords(nextOffset, Compression.NONE, producer,
                    (short) epoch, 0, 0, records(timeMs)), 1);
        }

        HandmadeLog commit(long producer, int epoch, long timeMs) {
            return end(producer, epoch, timeMs, ControlRecordType.COMMIT);
        }

        HandmadeLog abort(long producer) {
            return end(producer, 0, 1, ControlRecordType.ABORT);
        }

        private HandmadeLog end(long producer, int epoch, long timeMs, ControlRecordType type) {
            return add(MemoryRecords.withEndTransactionMarker(nextOffset, timeMs, 0, producer, (short) epoch,
                    new EndTransactionMarker(type, 0)), 1);
        }

        private SimpleRecord[] records(long... timesMs) {
            return IntStream.range(0, timesMs.length).mapToObj(
                    i -> new SimpleRecord(timesMs[i],
                            Long.toString(nextOffset + i).getBytes(StandardCharsets.UTF_8)))
                    .toArray(SimpleRecord[]::new);
        }

        private HandmadeLog add(MemoryRecords batch, int offsets) {
            batches.add(batch.buffer());
            nextOffset += offsets;
            return this;
        }

        HandmadeLog seal() throws IOException {
            BlockAddress block = writer.seal(BlockKind.BATCHES, List.copyOf(batches));
            saved.setEndOffset(nextOffset).addExtentsBuilder().setBaseOffset(sealedEnd)
                    .setEndOffset(nextOffset)
                    .setBytes(block.getLength()).setLayout(LogExtent.Layout.SEALED).setBlock(block);
            sealedEnd = nextOffset;
            batches.clear();
            return this;
        }

        /** Replaces the extents so far by a page. */
        HandmadeLog page() throws IOException {
            BlockAddress block = writer.seal(BlockKind.EXTENTS, BlockWriter.encode(saved.getExtentsList()));
            saved.clearExtents().addExtentsBuilder().setEndOffset(sealedEnd).setLayout(LogExtent.Layout.PAGE)
                    .setBlock(block);
            return this;
        }

        /** Removes the object of the last extent from the store. */
        HandmadeLog lose() throws IOException {
            remove(saved.getExtentsList().getLast().getBlock());
            return this;
        }
    }

    private final MemoryObjects store = new MemoryObjects();
    private final BlockWriter writer = new BlockWriter(store, new PointName(HISTORY, 1), window(),
            new SeededRandomness(1));
    private final List<HandmadeLog> logs = new ArrayList<>();
    final BlockReader blocks = new BlockReader(store, HISTORY);
    final BackupJob job = new BackupJob(new SimulatedClock());

    /** Those of the last load. */
    LogGaps gaps = new LogGaps();

    static TransferWindow window() {
        return new TransferWindow(Runnable::run, 1_000);
    }

    HandmadeLog addPartition() {
        logs.add(new HandmadeLog(logs.size()));
        return logs.getLast();
    }

    void remove(BlockAddress block) throws IOException {
        writer.flush();
        store.objects.remove(blocks.objectOf(block));
    }

    /** Each partition has a list of its own, as if another broker led it. */
    RestorePoint build() throws IOException {
        RestorePoint.Builder point = RestorePoint.newBuilder().setHistory(HISTORY).setNumber(1);
        for (HandmadeLog each : logs) {
            if (!each.batches.isEmpty())
                each.seal();
            point.addLogs(writer.seal(BlockKind.LOGS, BlockWriter.encode(List.of(each.saved.build()))));
        }
        point.addTopics(writer.seal(BlockKind.TOPICS, BlockWriter.encode(List.of(SavedTopic.newBuilder()
                .setId(TOPIC_ID.toString()).setName("orders").setPartitionCount(logs.size()).build()))));
        writer.flush();
        return point.build();
    }

    /** Loads a partition into a log, and returns whether that is complete. */
    boolean load(CheckedLog log, List<LogLimit> limits, RestoreStep.OnDamage onDamage) throws IOException {
        build();
        SavedLog saved = logs.get(log.partition().partition()).saved.build();
        LogLimit limit = LogLimits.of(limits).limitOf(saved);
        gaps = new LogGaps();
        RecordLoader loader = new RecordLoader(log, limit, onDamage, gaps, job);
        TransferWindow downloads = window();
        new IntactBlocks(blocks).download(saved, downloads, loader);
        downloads.drain();
        assertThat(log.nextOffset() == limit.getEndOffset()).isEqualTo(!loader.isStopped());
        return !loader.isStopped();
    }
}
