package io.tidemark.broker.backup.restore;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.tidemark.broker.backup.store.BlockAddress;
import io.tidemark.broker.backup.store.BlockKind;
import io.tidemark.broker.backup.store.BlockReader;
import io.tidemark.broker.backup.store.BlockWriter;
import io.tidemark.broker.backup.store.LogExtent;
import io.tidemark.broker.backup.store.PointName;
import io.tidemark.broker.backup.store.PointTerms;
import io.tidemark.broker.backup.store.RestorePoint;
import io.tidemark.broker.backup.store.SavedLog;
import io.tidemark.broker.backup.store.SavedOffsets;
import io.tidemark.broker.backup.store.SavedTopic;
import io.tidemark.broker.backup.store.SealedSecret;
import io.tidemark.broker.backup.store.TransferWindow;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.replication.objectstore.Contents;
import io.tidemark.replication.objectstore.DirectoryStore;
import io.tidemark.replication.objectstore.ObjectStore;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedClock;
import io.tidemark.sim.SimulatedDisk;
import io.tidemark.testing.fuzz.FuzzInput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.LongStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** A store with a small restore point. One kind of its blocks may have any payload, under right checksums. */
final class SampleBackup {
    static final PointName NAME = new PointName("0123456789ab", 1);
    /** That of the point. The timestamp of each record is its offset. */
    static final int TIME_MS = 12;

    private static final String TOPIC_ID = new Uuid(7, 7).toString();
    private static final int LEADER_EPOCH = 3;
    private static final long PRODUCER_ID = 1;

    final ObjectStore store;
    private final Map<BlockKind, ByteBuffer> payloads = new EnumMap<>(BlockKind.class);
    private final BlockWriter writer;

    SampleBackup(Map<BlockKind, ByteBuffer> replaced) throws IOException {
        payloads.putAll(replaced);
        SimulatedDisk disk = new SimulatedDisk(0);
        Path root = Path.of("/store");
        disk.createDirectories(root);
        store = DirectoryStore.open(disk, root, new SimulatedClock(), new SeededRandomness(0));
        writer = new BlockWriter(store, NAME, new TransferWindow(Runnable::run, 0), new SeededRandomness(0));
        BlockAddress point = write(BlockKind.POINT, point(),
                PointTerms.newBuilder().setRetentionMs(5).addMounts("mount").build());
        store.put(NAME.objectName(), Contents.of(store.read(blocks().objectOf(point), 0, Integer.MAX_VALUE)));
    }

    BlockReader blocks() {
        return new BlockReader(store, NAME.history());
    }

    ByteBuffer payload(BlockKind kind) {
        return Objects.requireNonNull(payloads.get(kind));
    }

    private RestorePoint point() throws IOException {
        SavedLog log = log();
        ByteString bytes = ByteString.copyFrom(new byte[32]);
        RestorePoint.Builder point = RestorePoint.newBuilder().setHistory(NAME.history())
                .setNumber(NAME.number()).setTimeMs(TIME_MS)
                .addLogs(write(BlockKind.LOGS, log, log.toBuilder().setPartition(1).build()))
                .addTopics(write(BlockKind.TOPICS, SavedTopic.newBuilder().setId(TOPIC_ID).setName("orders")
                        .setPartitionCount(2).setReplicationFactor(3).putConfigs("retention.ms", "5")
                        .putDefaults("cleanup.policy", "delete").build()))
                .addOffsets(write(BlockKind.OFFSETS,
                        SavedOffsets.newBuilder().setGroup("billing").setTopicId(TOPIC_ID)
                                .addEntries(SavedOffsets.Entry.newBuilder().setOffset(6)).build()))
                .addSettings(write(BlockKind.SETTINGS,
                        Events.config(ConfigResourceType.CLUSTER_DEFAULT, "",
                                Map.of("log.retention.ms", "7")),
                        Events.quota("user", "ann", "producer_byte_rate", 1e6),
                        Events.record().setMirrorChanged(Events.mirror("east")).build(),
                        Events.moved("east", "old", true)))
                .addSecrets(write(BlockKind.SECRETS, SealedSecret.newBuilder().setSalt(bytes).setIterations(1)
                        .setNonce(bytes).setCiphertext(bytes).build()));
        return point.build();
    }

    /** Has a page with one transaction and the start of a second, and an extent with the rest. */
    private SavedLog log() throws IOException {
        payloads.putIfAbsent(BlockKind.BATCHES, firstBatches(Compression.NONE));
        LogExtent first = extent(5, 9, write(BlockKind.BATCHES));
        LogExtent last = extent(9, 12,
                writer.seal(BlockKind.BATCHES, List.of(records(9, 11, Compression.NONE), commit(11))));
        return SavedLog.newBuilder().setTopicId(TOPIC_ID).setLeaderEpoch(LEADER_EPOCH).setStartOffset(6)
                .setEndOffset(12)
                .addExtents(first.toBuilder().setLayout(LogExtent.Layout.PAGE)
                        .setBlock(write(BlockKind.EXTENTS, first)))
                .addExtents(last).build();
    }

    static ByteBuffer firstBatches(Compression codec) {
        return ByteBuffer.wrap(FuzzInput.of(records(5, 7, codec), commit(7), records(8, 9, codec)));
    }

    private static ByteBuffer records(long baseOffset, long endOffset, Compression codec) {
        return MemoryRecords
                .withTransactionalRecords(baseOffset, codec, PRODUCER_ID, (short) 0, 0, LEADER_EPOCH,
                        LongStream.range(baseOffset, endOffset)
                                .mapToObj(each -> new SimpleRecord(each, new byte[1]))
                                .toArray(SimpleRecord[]::new))
                .buffer();
    }

    private static ByteBuffer commit(long offset) {
        return MemoryRecords.withEndTransactionMarker(offset, offset, LEADER_EPOCH, PRODUCER_ID, (short) 0,
                new EndTransactionMarker(ControlRecordType.COMMIT, 0)).buffer();
    }

    private static LogExtent extent(long baseOffset, long endOffset, BlockAddress block) {
        return LogExtent.newBuilder().setBaseOffset(baseOffset).setEndOffset(endOffset)
                .setLastEpoch(LEADER_EPOCH)
                .setBytes(block.getLength()).setFirstTimestampMs(baseOffset + 1)
                .setMaxTimestampMs(endOffset - 1)
                .setLayout(LogExtent.Layout.SEALED).setBlock(block).build();
    }

    private BlockAddress write(BlockKind kind, MessageLite... messages) throws IOException {
        payloads.putIfAbsent(kind, BlockWriter.encode(List.of(messages)).getFirst());
        BlockAddress address = writer.seal(kind, List.of(payload(kind).duplicate()));
        writer.flush();
        return address;
    }
}
