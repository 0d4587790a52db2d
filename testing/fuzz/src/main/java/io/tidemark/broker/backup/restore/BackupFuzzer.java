package io.tidemark.broker.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.tidemark.broker.backup.job.BackupJob;
import io.tidemark.broker.backup.store.BlockKind;
import io.tidemark.broker.backup.store.BlockReader;
import io.tidemark.broker.backup.store.LogExtent;
import io.tidemark.broker.backup.store.PointCatalog;
import io.tidemark.broker.backup.store.PointExpiry;
import io.tidemark.broker.backup.store.RestorePoint;
import io.tidemark.broker.backup.store.SavedLog;
import io.tidemark.broker.backup.store.SavedOffsets;
import io.tidemark.broker.backup.store.SavedRange;
import io.tidemark.broker.backup.store.SealedSecret;
import io.tidemark.broker.backup.store.SecretCipher;
import io.tidemark.broker.backup.store.TransferWindow;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.NodeConfigs;
import io.tidemark.common.config.TopicConfig;
import io.tidemark.common.config.TopicDefaults;
import io.tidemark.common.config.key.Secret;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.image.KnownFeatures;
import io.tidemark.common.metadata.image.MalformedSnapshot;
import io.tidemark.common.mirror.BackupChange;
import io.tidemark.common.mirror.MirrorChange;
import io.tidemark.common.mirror.RestoreTargets;
import io.tidemark.common.mirror.RestoredSettings;
import io.tidemark.common.status.RestoreArguments;
import io.tidemark.controller.decision.DecisionContext;
import io.tidemark.controller.decision.StepSize;
import io.tidemark.controller.decision.mirror.ChangeMirror;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedClock;
import io.tidemark.testing.fuzz.FuzzInput;
import io.tidemark.testing.fuzz.FuzzTarget;
import io.tidemark.testing.fuzz.ImageRoundTrip;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.record.internal.MemoryRecords;

/**
 * The blocks of a restore point. If a verification finds no defect, the point has each offset of its logs once, and
 * outlives an expiry. Whatever a restore sends the controllers, they refuse it or get metadata that a node can load.
 */
public final class BackupFuzzer implements FuzzTarget {
    private static final List<BlockKind> KINDS = List.of(BlockKind.values());
    static final ClusterImage CLUSTER = ClusterImage.EMPTY.replay(List.of(
            Events.featureLevel("metadata.version", KnownFeatures.WITH_BACKUPS), Events.registered(1, 1),
            Events.unfenced(1, 1)), 3).after();

    private final NodeConfig config = NodeConfigs.of();
    private final TopicConfig defaults = new TopicDefaults(config, Map.of(), Map.of())
            .forTopic(Map.of("retention.from.arrival.enable", "false"));

    @Override
    public List<byte[]> validInputs() throws IOException {
        SampleBackup backup = new SampleBackup(Map.of());
        return KINDS.stream().map(each -> FuzzInput.of(KINDS.indexOf(each), backup.payload(each))).toList();
    }

    @Override
    public boolean accepts(byte[] input) throws IOException, MalformedSnapshot {
        FuzzInput in = new FuzzInput(input);
        SampleBackup backup = new SampleBackup(Map.of(in.choice(KINDS), ByteBuffer.wrap(in.rest())));
        try {
            RestorePoint point = new PointCatalog(backup.store).read(SampleBackup.NAME);
            boolean isIntact = isIntact(backup, point);
            if (isIntact)
                assertDoesNotThrow(() -> checkIntact(backup, point));
            openSecrets(backup.blocks(), point);
            return isRestored(backup.blocks(), point) && isIntact;
        } catch (IOException _) {
            return false;
        }
    }

    static boolean isIntact(SampleBackup backup, RestorePoint point) throws IOException {
        return new PointVerifier(backup.store, point, new TransferWindow(Runnable::run, 0),
                new BackupJob(new SimulatedClock()))
                .run(Optional.empty()).getDefectsList().stream()
                .allMatch(StoredSettings.WRONG_PASSPHRASE::equals);
    }

    private static void checkIntact(SampleBackup backup, RestorePoint point) throws IOException {
        if (point.getUnknownFields().asMap().isEmpty())
            new PointExpiry(backup.store).run(SampleBackup.NAME, Long.MAX_VALUE);
        BlockReader blocks = backup.blocks();
        blocks.forEachLog(point, log -> checkLog(blocks, log));
        blocks.forEach(BlockKind.OFFSETS, point.getOffsetsList(), SavedOffsets.parser(),
                each -> Uuid.fromString(each.getTopicId()));
    }

    /** Reads the batches with Kafka's parser. */
    private static void checkLog(BlockReader blocks, SavedLog log) throws IOException {
        long next = SavedRange.of(log).baseOffset();
        assertThat(log.getStartOffset()).isBetween(next, log.getEndOffset());
        for (LogExtent listed : log.getExtentsList()) {
            for (LogExtent extent : blocks.expand(listed)) {
                assertThat(extent.getBaseOffset()).isEqualTo(next);
                for (var batch : MemoryRecords
                        .readableRecords(blocks.read(BlockKind.BATCHES, extent.getBlock())).batches()) {
                    batch.ensureValid();
                    assertThat(batch.baseOffset()).isGreaterThanOrEqualTo(next);
                    next = batch.nextOffset();
                }
            }
        }
        assertThat(next).isEqualTo(log.getEndOffset());
    }

    /** More iterations are slow by design. */
    private static void openSecrets(BlockReader blocks, RestorePoint point) throws IOException {
        SecretCipher cipher = new SecretCipher(new Secret("another passphrase"));
        blocks.forEach(BlockKind.SECRETS, point.getSecretsList(), SealedSecret.parser(),
                each -> assertThat(cipher.open(each.toBuilder().setIterations(1).build())).isEmpty());
    }

    private boolean isRestored(BlockReader blocks, RestorePoint point) throws IOException, MalformedSnapshot {
        RestorePlan plan = RestorePlan.of(blocks, point, RestoreArguments.getDefaultInstance(), CLUSTER);
        new RetentionForecast(plan, blocks, defaults, 10).warning();
        RestoreTargets.Builder targets = RestoreTargets.newBuilder();
        plan.topics().forEach(each -> targets.addTopics(each.target()));
        return isDecided(BackupChange.newBuilder().setCreateTopics(targets))
                && isDecided(BackupChange.newBuilder().setRestoreSettings(
                        RestoredSettings.newBuilder()
                                .addAllRecords(new StoredSettings(blocks, point).plain())));
    }

    private boolean isDecided(BackupChange.Builder change) throws MalformedSnapshot {
        var result = ChangeMirror.decide(CLUSTER, "", MirrorChange.newBuilder().setBackup(change).build(),
                new DecisionContext(10, new SeededRandomness(0), config, Set.of(), StepSize.DEFAULT));
        ImageRoundTrip.check(CLUSTER.replay(result.records(), CLUSTER.endOffset() + 1).after());
        return result.response().getErrorMessage().isEmpty();
    }
}
