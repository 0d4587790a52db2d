package io.tidemark.broker.backup.point;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.broker.backup.job.BackupJob;
import io.tidemark.broker.backup.job.PointStep;
import io.tidemark.broker.backup.restore.PointVerifier;
import io.tidemark.broker.backup.store.BlockKind;
import io.tidemark.broker.backup.store.BlockReader;
import io.tidemark.broker.backup.store.BlockWriter;
import io.tidemark.broker.backup.store.KeptPoints;
import io.tidemark.broker.backup.store.LogExtent;
import io.tidemark.broker.backup.store.PartitionId;
import io.tidemark.broker.backup.store.PointCatalog;
import io.tidemark.broker.backup.store.PointExpiry;
import io.tidemark.broker.backup.store.PointName;
import io.tidemark.broker.backup.store.PointTerms;
import io.tidemark.broker.backup.store.RestorePoint;
import io.tidemark.broker.backup.store.SavedLog;
import io.tidemark.broker.backup.store.SavedTopic;
import io.tidemark.broker.backup.store.TransferWindow;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedClock;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.utils.Utils;

/** Backs up modelled logs with the product's uploader, on two brokers. Point N has the time N * 1,000 ms. */
public final class ModelledBackup {
    public static final String HISTORY = "0123456789ab";
    static final int OBJECT_BYTES = 4_000;

    public final MemoryObjects store = new MemoryObjects();
    public final PointCatalog catalog = new PointCatalog(store);
    public final BlockReader blocks = new BlockReader(store, HISTORY);
    final List<ModelledLog> logs = new ArrayList<>();
    final KnownCopies[] brokers = {new KnownCopies(store), new KnownCopies(store)};
    List<Long> lostObjects = List.of();

    /** Where the brokers are; while it is empty, points have no terms. */
    String place = "";
    private final SeededRandomness randomness = new SeededRandomness(1);
    private RestorePoint newest = RestorePoint.getDefaultInstance();
    private int written;

    public ModelledBackup(int partitions) {
        recreateTopic("orders", partitions);
    }

    public void recreateTopic(String name, int partitions) {
        Uuid id = new Uuid(1, randomness.nextLong());
        logs.clear();
        IntStream.range(0, partitions)
                .forEach(each -> logs.add(new ModelledLog(new TopicIdPartition(id, each, name))));
    }

    /** Appends records with new keys. */
    public ModelledBackup write(int partition, int count) {
        for (int i = 0; i < count; i++)
            logs.get(partition).append("key-" + written++, "value");
        return this;
    }

    public RestorePoint point() throws IOException {
        return point(() -> {});
    }

    RestorePoint point(Runnable beforeCut) throws IOException {
        RestorePoint.Builder point = RestorePoint.newBuilder().setHistory(HISTORY)
                .setNumber(newest.getNumber() + 1)
                .setAttempt(randomness.nextLong()).setTimeMs(newest.getTimeMs() + 1_000);
        PointStep.Builder step = PointStep.newBuilder().setHistory(HISTORY).setNumber(point.getNumber())
                .setAttempt(point.getAttempt()).addAllLostObjects(lostObjects);
        if (newest.getNumber() > 0) {
            step.setParentAttempt(newest.getAttempt());
            point.setParentAttempt(newest.getAttempt());
        }
        BlockWriter writer = new BlockWriter(store, KnownCopies.pointOf(step.build()),
                new TransferWindow(Runnable::run, 2L * OBJECT_BYTES), randomness);
        LogUploader uploader = new LogUploader(blocks, writer, OBJECT_BYTES);
        for (KnownCopies broker : brokers)
            for (CopiedLog log : prepare(broker, step.build()))
                uploader.copyBulk(log, broker.of(log.mark().id()), broker::put);
        writer.flush();
        beforeCut.run();
        for (KnownCopies broker : brokers) {
            List<SavedLog> saved = uploader.copyRest(prepare(broker, step.build()),
                    log -> broker.of(log.mark().id()));
            broker.finish(step.build(), saved);
            point.addAllLogs(writer.packAll(BlockKind.LOGS, saved.iterator()));
            writer.flush();
        }
        TopicIdPartition id = logs.getFirst().mark().id();
        point.addAllTopics(writer.packAll(BlockKind.TOPICS,
                List.of(SavedTopic.newBuilder().setId(id.topicId().toString())
                        .setName(id.topic()).setPartitionCount(logs.size()).setReplicationFactor(3).build())
                        .iterator()));
        writer.flush();
        assertThat(catalog.publish(point.setUploadedBytes(writer.uploadedBytes()).build(), terms())).isTrue();
        newest = point.build();
        return newest;
    }

    private PointTerms[] terms() throws IOException {
        PointTerms own = PointTerms.newBuilder().setRetentionMs(0).addPlaces(place).build();
        return place.isEmpty() ? new PointTerms[0]
                : new PointTerms[] {
                    new KeptPoints(catalog).addTo(own, new PointName(HISTORY, newest.getNumber()))};
    }

    /** Each election moves a log to the other broker. */
    private List<CopiedLog> prepare(KnownCopies broker, PointStep step) throws IOException {
        List<CopiedLog> led = List.copyOf(
                logs.stream().filter(each -> brokers[each.mark().leaderEpoch() % 2].equals(broker)).toList());
        broker.prepare(step, led.stream().map(each -> PartitionId.of(each.mark().id())).toList());
        return led;
    }

    public void expireAllBut(int points) throws IOException {
        new PointExpiry(store).run(PointName.of(newest), newest.getNumber() - points + 1);
    }

    public List<String> defectsOf(RestorePoint point) throws IOException {
        return new PointVerifier(store, point, new TransferWindow(Runnable::run, 0),
                new BackupJob(new SimulatedClock())).run(Optional.empty()).getDefectsList();
    }

    List<Map<String, String>> tables() {
        return logs.stream().map(each -> ModelledLog.table(each.records)).toList();
    }

    /** Reads a point's batches with Kafka's parser. */
    List<Map<String, String>> tablesOf(RestorePoint point) throws IOException {
        Map<Integer, Map<String, String>> tables = new TreeMap<>();
        blocks.forEachLog(point, log -> {
            NavigableMap<Long, ModelledLog.Written> records = new TreeMap<>();
            for (LogExtent listed : log.getExtentsList())
                for (LogExtent extent : blocks.expand(listed))
                    for (var batch : MemoryRecords
                            .readableRecords(blocks.read(BlockKind.BATCHES, extent.getBlock())).batches())
                        batch.forEach(each -> records.put(each.offset(),
                                new ModelledLog.Written(batch.partitionLeaderEpoch(), Utils.utf8(each.key()),
                                        Utils.utf8(each.value()))));
            tables.put(log.getPartition(), ModelledLog.table(records.tailMap(log.getStartOffset(), true)));
        });
        return List.copyOf(tables.values());
    }
}
