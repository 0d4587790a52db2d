package io.tidemark.replication.tier;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.tidemark.broker.catalog.CatalogHeartbeat;
import io.tidemark.broker.catalog.CatalogOffsets;
import io.tidemark.broker.catalog.CatalogTopic;
import io.tidemark.broker.catalog.WriterLease;
import io.tidemark.common.id.OffsetAndEpoch;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.checkpoint.LeaderEpochs;
import io.tidemark.replication.objectstore.Contents;
import io.tidemark.replication.objectstore.DamagedObjectException;
import io.tidemark.replication.objectstore.DirectoryStore;
import io.tidemark.replication.objectstore.JsonObject;
import io.tidemark.replication.objectstore.ObjectStore;
import io.tidemark.replication.objectstore.StoreWriter;
import io.tidemark.replication.producer.AbortedTransaction;
import io.tidemark.replication.producer.ProducerSnapshot;
import io.tidemark.replication.producer.ProducerStates;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedClock;
import io.tidemark.sim.SimulatedDisk;
import io.tidemark.testing.fuzz.FuzzInput;
import io.tidemark.testing.fuzz.FuzzTarget;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/**
 * The objects in remote storage: each is either reported as damaged, or can be used and written again. Those in JSON
 * have no checksum here, like those of earlier releases.
 */
public final class RemoteObjectFuzzer implements FuzzTarget {
    private static final TopicIdPartition PARTITION = new TopicIdPartition(new Uuid(7, 7), 0, "orders");
    private static final String TOPIC_ID = PARTITION.topicId().toString();
    private static final ByteBuffer BATCH = MemoryRecords
            .withTransactionalRecords(0, Compression.NONE, 7, (short) 1, 0, 3,
                    new SimpleRecord(5, new byte[1]), new SimpleRecord(6, new byte[1]))
            .buffer();
    private static final RemoteSegment SEGMENT = segment(0, 3);
    private static final List<Object> DESCRIPTIONS = List.of(
            new CatalogTopic(1, "orders", "", "", TOPIC_ID, "cluster", 3, 9, 2, 3,
                    Map.of("retention.ms", "5"),
                    Map.of("remote.storage.enable", "true")),
            new CatalogOffsets(1, List.of(new CatalogOffsets.Commit("group", TOPIC_ID, 0, 5, "", 6))),
            new CatalogHeartbeat(1, "cluster", 5, 6, List.of(TOPIC_ID)),
            new WriterLease(1, "cluster", 1, TOPIC_ID, "run", 2, 5, 6),
            new PartitionClaim.Owner(1, 3, new StoreWriter.Token("cluster", "writer", "run")));

    private static RemoteSegment segment(long offset, int epoch) {
        return new RemoteSegment(offset, offset + 2, ObjectNames.segment(offset, epoch, 1), BATCH.remaining(),
                6, 6, List.of(new OffsetAndEpoch(offset, epoch)), true);
    }

    @Override
    public List<byte[]> validInputs() throws IOException {
        RecordBatch batch = new RecordBatch().wrap(BATCH, 0);
        SegmentIndex.Builder index = new SegmentIndex.Builder();
        index.add(batch);
        ProducerStates producers = new ProducerStates();
        producers.append(batch);
        JsonMapper json = new JsonMapper();
        List<byte[]> inputs = new ArrayList<>(List.of(
                FuzzInput.of(0,
                        json.writeValueAsBytes(new Manifest(1, "orders", TOPIC_ID, 0, 0, CleanedPart.NONE,
                                Stream.of(SEGMENT, segment(2, 4)).map(Manifest.Segment::of).toList()))),
                FuzzInput.of(1,
                        json.writeValueAsString(index.build(List.of(new AbortedTransaction(7, 0, 2, 3)))),
                        BATCH),
                FuzzInput.of(2, ProducerSnapshot.encode(producers))));
        for (int i = 0; i < DESCRIPTIONS.size(); i++)
            inputs.add(FuzzInput.of(3, i, json.writeValueAsBytes(DESCRIPTIONS.get(i))));
        return inputs;
    }

    @Override
    public boolean accepts(byte[] input) throws IOException {
        FuzzInput in = new FuzzInput(input);
        try {
            switch (in.index(4)) {
                case 0 -> checkManifest(in.rest());
                case 1 -> checkSegment(in.text(), in.rest());
                case 2 -> checkProducers(in.rest());
                default -> checkDescription(in.choice(DESCRIPTIONS).getClass(), in.rest());
            }
            return true;
        } catch (DamagedObjectException | CorruptStateFileException _) {
            return false;
        }
    }

    private static ObjectStore storeWith(String name, byte[] content) throws IOException {
        SimulatedDisk disk = new SimulatedDisk(0);
        Path root = Path.of("/store");
        disk.createDirectories(root);
        ObjectStore store = DirectoryStore.open(disk, root, new SimulatedClock(), new SeededRandomness(0));
        store.put(name, Contents.of(ByteBuffer.wrap(content)));
        return store;
    }

    private static void checkManifest(byte[] content) throws IOException {
        ObjectStore store = storeWith("manifest", content);
        RemoteLog log = Manifest.read(store, "manifest");
        Manifest.write(store, "copy", PARTITION, log);
        assertThat(assertDoesNotThrow(() -> Manifest.read(store, "copy"))).isEqualTo(log);
        assertThat(log.segments()).allMatch(log::lists);
        LeaderEpochs local = RemoteLog.leaderEpochsOf(List.of(SEGMENT));
        assertThat(log.commonWith(local, 0, 2).endOffset()).isLessThanOrEqualTo(log.endOffset());
    }

    private static void checkSegment(String indexText, byte[] batches) throws IOException {
        ObjectStore store = storeWith(SEGMENT.name() + ObjectNames.LOG, batches);
        store.put(SEGMENT.name() + ObjectNames.INDEX, Contents.of(UTF_8.encode(indexText)));
        SegmentIndex index = SegmentIndex.read(store, "", SEGMENT);
        for (int chunk = 0; chunk < index.chunks().size(); chunk++)
            DownloadedBatches
                    .read(store, "", new SegmentPart(SEGMENT, chunk), index, 0,
                            ByteBuffer.allocate(SEGMENT.size()))
                    .forEach(batch -> assertThat(batch.isIntact()).isTrue());
    }

    private static void checkProducers(byte[] content) throws CorruptStateFileException {
        ByteBuffer snapshot = ByteBuffer.wrap(content);
        int covered = Short.BYTES + Integer.BYTES;
        if (content.length >= covered) {
            CRC32C crc = new CRC32C();
            crc.update(content, covered, content.length - covered);
            snapshot.putInt(Short.BYTES, (int) crc.getValue());
        }
        ProducerStates states = producers(snapshot);
        ProducerStates again = assertDoesNotThrow(() -> producers(ProducerSnapshot.encode(states)));
        assertThat(again.producerIdCount()).isEqualTo(states.producerIdCount());
        assertThat(again.decidedUpTo(Long.MAX_VALUE)).isEqualTo(states.decidedUpTo(Long.MAX_VALUE));
    }

    private static ProducerStates producers(ByteBuffer snapshot) throws CorruptStateFileException {
        ProducerStates states = new ProducerStates();
        ProducerSnapshot.decode(Path.of("snapshot"), Long.MAX_VALUE, snapshot, states);
        return states;
    }

    private static void checkDescription(Class<?> type, byte[] content) throws IOException {
        Object read = JsonObject.decode("object", ByteBuffer.wrap(content), type);
        Object again = assertDoesNotThrow(() -> JsonObject.decode("copy", JsonObject.encode(read), type));
        assertThat(again).isEqualTo(read);
    }
}
