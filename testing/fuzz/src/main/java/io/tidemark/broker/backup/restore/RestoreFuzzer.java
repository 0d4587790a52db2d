package io.tidemark.broker.backup.restore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.tidemark.broker.backup.job.BackupJob;
import io.tidemark.broker.backup.job.LogLimit;
import io.tidemark.broker.backup.job.RestoreStep;
import io.tidemark.broker.backup.restore.PointSelection.OwnHistory;
import io.tidemark.broker.backup.restore.RestorePlanner.DamageForecast;
import io.tidemark.broker.backup.store.BlockKind;
import io.tidemark.broker.backup.store.ObjectAudit;
import io.tidemark.broker.backup.store.PartitionId;
import io.tidemark.broker.backup.store.PointCatalog;
import io.tidemark.broker.backup.store.RestorePoint;
import io.tidemark.broker.backup.store.RetentionChanges;
import io.tidemark.broker.backup.store.SavedLog;
import io.tidemark.broker.backup.store.SavedRange;
import io.tidemark.broker.backup.store.TransferWindow;
import io.tidemark.broker.search.BatchFuzzer;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.BackupChanged;
import io.tidemark.common.metadata.record.PointIdentity;
import io.tidemark.common.status.RestoreArguments;
import io.tidemark.common.text.Printable;
import io.tidemark.replication.objectstore.Contents;
import io.tidemark.replication.record.FollowerChecks;
import io.tidemark.replication.record.RecordBatch;
import io.tidemark.sim.SimulatedClock;
import io.tidemark.testing.fuzz.FuzzInput;
import io.tidemark.testing.fuzz.FuzzTarget;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.utils.Utils;

/**
 * A restore of topics with {@code --until} and {@code --skip-damaged}, from a point that may lack an object. It fails with
 * a message, or the logs of a point that was intact end at their limits. The input has one kind of block, or else the
 * JSON of a fork and of a change of retention, which must not keep anyone from listing the points.
 */
public final class RestoreFuzzer implements FuzzTarget {
    private static final List<BlockKind> KINDS = List.of(BlockKind.BATCHES, BlockKind.EXTENTS, BlockKind.LOGS,
            BlockKind.TOPICS, BlockKind.POINT);
    private static final String HISTORY = SampleBackup.NAME.history();
    private static final ClusterImage CLUSTER = BackupFuzzer.CLUSTER.replay(List.of(Events.record()
            .setBackupChanged(
                    BackupChanged.newBuilder().setNewest(PointIdentity.newBuilder().setHistory(HISTORY)
                            .setNumber(SampleBackup.NAME.number())))
            .build()), 4).after();
    private static final int NO_LOSS = 255;

    /** Refuses what a follower would, and follows the transactions. */
    private static final class LoadedLog implements RestoredLog {
        private final Map<Long, UnendedTransaction> open = new TreeMap<>();
        private long nextOffset;
        private int epoch = -1;

        LoadedLog(long baseOffset) {
            nextOffset = baseOffset;
        }

        @Override
        public TopicPartition partition() {
            return new TopicPartition("orders", 0);
        }

        @Override
        public long nextOffset() {
            return nextOffset;
        }

        @Override
        public LogTail tail() {
            return new LogTail(epoch, List.copyOf(open.values()));
        }

        @Override
        public void append(ByteBuffer batches) throws IOException {
            RecordBatch batch = new RecordBatch();
            if (FollowerChecks.check(batches, batches.limit(), batch, nextOffset, epoch) != null)
                throw new IOException("The leader has refused the batches.");
            for (int at = 0; at < batches.limit(); at += batch.sizeInBytes()) {
                if (batch.wrap(batches, at).isControl())
                    open.remove(batch.producerId());
                else if (batch.isTransactional() && batch.hasProducerId())
                    open.putIfAbsent(batch.producerId(),
                            new UnendedTransaction(batch.producerId(), batch.producerEpoch(),
                                    batch.baseOffset()));
                nextOffset = batch.nextOffset();
                epoch = Math.max(epoch, batch.leaderEpoch());
            }
        }
    }

    @Override
    public List<byte[]> validInputs() throws IOException {
        SampleBackup backup = new SampleBackup(Map.of());
        List<byte[]> inputs = new ArrayList<>();
        for (int kind = 0; kind < KINDS.size(); kind++)
            inputs.add(FuzzInput.of(0, kind, NO_LOSS, 1, 9, backup.payload(KINDS.get(kind))));
        for (CompressionType codec : CompressionType.values())
            inputs.add(FuzzInput.of(0, 0, NO_LOSS, 0, 6,
                    SampleBackup.firstBatches(Compression.of(codec).build())));
        inputs.add(FuzzInput.of(1,
                """
                        {"format":1,"history":"%s","parentHistory":"ffffffffffff","parentNumber":3,"cause":"SECOND_WRITER",
                        "evidence":"","recoveryId":0,"retentionMs":5,"timeMs":0,"lastNumber":1}"""
                        .formatted(HISTORY).getBytes(UTF_8)));
        return inputs;
    }

    @Override
    public boolean accepts(byte[] input) throws IOException {
        FuzzInput in = new FuzzInput(input);
        if (in.flag())
            return acceptsJson(ByteBuffer.wrap(in.rest()));
        BlockKind kind = in.choice(KINDS);
        int lostIndex = in.index(NO_LOSS + 1);
        RestoreArguments.Builder arguments = RestoreArguments.newBuilder().setTopicPattern(".*")
                .setSkipDamaged(in.flag());
        int untilMs = in.index(SampleBackup.TIME_MS + 1);
        if (untilMs > 0)
            arguments.setUntilMs(untilMs);
        ByteBuffer payload = ByteBuffer.wrap(in.rest());
        SampleBackup backup = new SampleBackup(
                Map.of(kind, kind == BlockKind.BATCHES ? withChecksums(payload) : payload));
        try {
            restore(backup, lostIndex, arguments.build());
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    private static ByteBuffer withChecksums(ByteBuffer batches) throws IOException {
        RecordBatch batch = new RecordBatch();
        int end = FollowerChecks.wholeBatches(batches, batch);
        for (int at = 0; at < end; at += batch.sizeInBytes()) {
            int size = batch.wrap(batches, at).sizeInBytes();
            batches.put(at, BatchFuzzer.repaired(CompressionType.NONE, Utils.toArray(batches, at, size)), 0,
                    size);
        }
        return batches;
    }

    private static boolean acceptsJson(ByteBuffer json) throws IOException {
        SampleBackup backup = new SampleBackup(Map.of());
        backup.store.put("forks/ffffffffffff/" + HISTORY, Contents.of(json.duplicate()));
        backup.store.put("retention/" + HISTORY + "/000000000001-5", Contents.of(json.duplicate()));
        PointCatalog catalog = new PointCatalog(backup.store);
        for (String each : new PointSelection(catalog, CLUSTER).list(1, downloads()).getWarningsList())
            assertThat(each).isEqualTo(Printable.of(each));
        for (OwnHistory each : OwnHistory.of(catalog, CLUSTER))
            catalog.findIntact(each.last());
        return !new RetentionChanges(backup.store, HISTORY).read().isEmpty()
                && catalog.forks().originOf(HISTORY).isPresent();
    }

    private static void restore(SampleBackup backup, int lostIndex, RestoreArguments arguments)
            throws IOException {
        PointCatalog catalog = new PointCatalog(backup.store);
        assertDoesNotThrow(() -> catalog.termsOf(SampleBackup.NAME));
        RestorePoint point = new RestoreSource(catalog, CLUSTER, arguments).point();
        boolean wasIntact = BackupFuzzer.isIntact(backup, point);
        Set<String> lost = lose(backup, lostIndex);
        new ObjectAudit(backup.store, point).run();
        IntactBlocks blocks = new IntactBlocks(backup.blocks());
        BackupJob job = new BackupJob(new SimulatedClock());
        RestorePlan plan = RestorePlan.of(backup.blocks(), point, arguments, CLUSTER);
        if (arguments.hasUntilMs()) {
            TimeCut cut = new TimeCut(new LogScan(blocks, downloads(), arguments.getSkipDamaged(), job),
                    arguments.getUntilMs());
            plan = cut.apply(plan, Optional.empty());
            cut.warnings(plan);
        }
        new DamageForecast(blocks, lost, downloads(), job).gapsOf(plan);
        new SpaceForecast(plan.topics(), CLUSTER, new TreeMap<>()).requireRoom("");
        LogLimits limits = LogLimits.of(plan.limits());
        Map<PartitionId, SavedLog> logs = new LinkedHashMap<>();
        blocks.forEachLog(point, each -> logs.put(PartitionId.of(each), each));
        for (SavedLog each : logs.values()) {
            long endOffset = load(blocks, each, limits.limitOf(each), arguments.getSkipDamaged());
            if (wasIntact)
                assertThat(endOffset).isEqualTo(limits.limitOf(each).getEndOffset());
        }
    }

    /** Deletes an object with blocks if the index has one, and returns its name. */
    private static Set<String> lose(SampleBackup backup, int index) throws IOException {
        Set<String> objects = new TreeSet<>();
        backup.store.list("data/", each -> objects.add(each.name()));
        List<String> lost = objects.stream().skip(index).limit(1).toList();
        backup.store.delete(lost);
        return Set.copyOf(lost);
    }

    /** Returns where the restored log ends. */
    private static long load(IntactBlocks blocks, SavedLog saved, LogLimit limit, boolean skipsDamage)
            throws IOException {
        LoadedLog log = new LoadedLog(SavedRange.of(saved).baseOffset());
        TransferWindow downloads = downloads();
        blocks.download(saved, downloads, new RecordLoader(log, limit,
                skipsDamage ? RestoreStep.OnDamage.SKIP : RestoreStep.OnDamage.FAIL, new LogGaps(),
                new BackupJob(new SimulatedClock())));
        downloads.drain();
        return log.nextOffset();
    }

    private static TransferWindow downloads() {
        return new TransferWindow(Runnable::run, 0);
    }

    /** Each reader takes buffers of the block size that LZ4 declares, up to 4 MiB. */
    @Override
    public long maxAllocatedBytes() {
        return 128 << 20;
    }
}
