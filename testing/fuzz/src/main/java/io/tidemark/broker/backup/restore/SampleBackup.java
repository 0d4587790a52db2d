package io.tidemark.broker.backup.restore;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.tidemark.broker.backup.store.BlockAddress;
import io.tidemark.broker.backup.store.BlockKind;
import io.tidemark.broker.backup.store.BlockReader;
import io.tidemark.broker.backup.store.BlockWriter;
import io.tidemark.broker.backup.store.LogExtent;
import io.tidemark.broker.backup.store.PointName;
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
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** A store with a small restore point. One kind of its blocks may have any payload, under right checksums. */
final class SampleBackup {
    static final PointName NAME = new PointName("0123456789ab", 1);

    private static final String TOPIC_ID = new Uuid(7, 7).toString();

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
        BlockAddress point = write(BlockKind.POINT, point());
        store.put(NAME.objectName(), Contents.of(store.read(blocks().objectOf(point), 0, Integer.MAX_VALUE)));
    }

    BlockReader blocks() {
        return new BlockReader(store, NAME.history());
    }

    ByteBuffer payload(BlockKind kind) {
        return Objects.requireNonNull(payloads.get(kind));
    }

    private RestorePoint point() throws IOException {
        ByteString bytes = ByteString.copyFrom(new byte[32]);
        RestorePoint.Builder point = RestorePoint.newBuilder().setHistory(NAME.history())
                .setNumber(NAME.number()).setTimeMs(9)
                .addLogs(write(BlockKind.LOGS, log()))
                .addTopics(write(BlockKind.TOPICS, SavedTopic.newBuilder().setId(TOPIC_ID).setName("orders")
                        .setPartitionCount(1).setReplicationFactor(3).putConfigs("retention.ms", "5")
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

    private SavedLog log() throws IOException {
        payloads.putIfAbsent(BlockKind.BATCHES, MemoryRecords.withRecords(5L, Compression.NONE, 3,
                new SimpleRecord(7, new byte[1]), new SimpleRecord(8, new byte[1])).buffer());
        LogExtent sealed = LogExtent.newBuilder().setBaseOffset(5).setEndOffset(7).setLastEpoch(3)
                .setBytes(payload(BlockKind.BATCHES).remaining()).setFirstTimestampMs(8).setMaxTimestampMs(8)
                .setLayout(LogExtent.Layout.SEALED).setBlock(write(BlockKind.BATCHES)).build();
        return SavedLog.newBuilder().setTopicId(TOPIC_ID).setLeaderEpoch(3).setStartOffset(6).setEndOffset(7)
                .addExtents(sealed.toBuilder().setLayout(LogExtent.Layout.PAGE)
                        .setBlock(write(BlockKind.EXTENTS, sealed)))
                .build();
    }

    private BlockAddress write(BlockKind kind, MessageLite... messages) throws IOException {
        payloads.putIfAbsent(kind, BlockWriter.encode(List.of(messages)).getFirst());
        BlockAddress address = writer.seal(kind, List.of(payload(kind).duplicate()));
        writer.flush();
        return address;
    }
}
