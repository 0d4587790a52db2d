package io.tidemark.deploy.recover;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.image.KnownFeatures;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.QuorumRecovery;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.TopicHistory;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.port.Disk;
import io.tidemark.controller.storage.ImageFile;
import io.tidemark.controller.storage.MalformedImageFile;
import io.tidemark.replication.checkpoint.AtomicFile;
import io.tidemark.replication.checkpoint.CorruptStateFileException;
import io.tidemark.replication.directory.KeptLogFuzzer;
import io.tidemark.replication.directory.StoredLog;
import io.tidemark.sim.SimulatedDisk;
import io.tidemark.testing.fuzz.FuzzInput;
import io.tidemark.testing.fuzz.FuzzTarget;
import io.tidemark.testing.fuzz.ImageRoundTrip;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/**
 * What a stopped node has: its copy of the metadata and its report, both with right checksums, and its kept logs. A
 * recovery either refuses them, or results in unconfirmed metadata without leaders that a node can load.
 */
public final class RecoveryFuzzer implements FuzzTarget {
    private static final Path FILE = Path.of("/node/file");
    private static final int IMAGE_TRAILER_BYTES = Long.BYTES + Integer.BYTES;
    private static final Uuid DELETED = new Uuid(6, 6);
    private static final ClusterImage IMAGE = RecoveryPlanTest.STALE.replay(List.of(
            Events.featureLevel("metadata.version", KnownFeatures.WITH_DELETED_TOPICS),
            Events.topic(DELETED, "d"),
            Events.created(Events.partition(DELETED, 0, 1)), Events.topicKept(DELETED, 5),
            Events.record().setMirrorChanged(Events.mirror("m")).build(),
            Events.mirrored(RecoveryPlanTest.TOPIC, "m", false)), 30).after();

    private final FuzzTarget keptLogs = new KeptLogFuzzer();

    @Override
    public List<byte[]> validInputs() throws Exception {
        Disk disk = diskWith(new byte[0]);
        int size = (int) ImageFile.write(disk, FILE, IMAGE);
        ByteBuffer copy = Objects.requireNonNull(new AtomicFile(disk, FILE).read(size))
                .limit(size - IMAGE_TRAILER_BYTES);
        return Stream.concat(Stream.of(FuzzInput.of(0, copy), FuzzInput.of(1, reportOf(IMAGE).encode())),
                keptLogs.validInputs().stream().map(each -> FuzzInput.of(2, each))).toList();
    }

    @Override
    public boolean accepts(byte[] input) throws Exception {
        FuzzInput in = new FuzzInput(input);
        int kind = in.index(3);
        if (kind == 2)
            return keptLogs.accepts(in.rest());
        RecoveryPlan plan;
        try {
            RecoveryReport report = kind == 0 ? reportOf(readCopy(in.rest())) : readReport(in.rest());
            plan = RecoveryPlan.of(new RecoveryReports(List.of(report), Set.of()));
        } catch (MalformedImageFile | CorruptStateFileException | CommandException _) {
            return false;
        }
        RecoveryResult.of(plan, "");
        ImageRoundTrip.check(plan.image());
        assertThat(QuorumRecovery.isUnconfirmed(plan.image())).isTrue();
        for (TopicImage each : plan.image().topics().all())
            assertThat(each.partitions()).noneMatch(PartitionImage::hasLeader);
        return true;
    }

    /** Each log may add {@link TopicReconciliation#MAX_MISSING_PARTITIONS} partitions. */
    @Override
    public long maxAllocatedBytes() {
        return 512 << 20;
    }

    private static ClusterImage readCopy(byte[] content) throws IOException, MalformedImageFile {
        byte[] covered = FuzzInput.of(content,
                ByteBuffer.allocate(Long.BYTES).putLong(0, content.length + IMAGE_TRAILER_BYTES));
        Disk disk = diskWith(FuzzInput.of(covered, checksum(covered)));
        long endOffset = ImageFile.endOffset(disk, FILE);
        ClusterImage image = ImageFile.read(disk, FILE);
        assertThat(image.endOffset()).isEqualTo(endOffset);
        return image;
    }

    private static RecoveryReport readReport(byte[] content) throws IOException, CorruptStateFileException {
        return RecoveryReport.read(diskWith(FuzzInput.of(checksum(content), content)), FILE);
    }

    private static RecoveryReport reportOf(ClusterImage image) {
        return new RecoveryReport(1, "ours", false, QuorumRecovery.NONE,
                Events.voterAdded(1, new Uuid(9, 1)).getVoterAdded(),
                FoundMetadata.of(FILE, 0, image),
                List.of(log(RecoveryPlanTest.TOPIC, "t", false), log(DELETED, "d", true),
                        log(new Uuid(6, 7), "n", false)),
                List.of(new FoundTransactions(log(new Uuid(6, 8), "__transaction_state", false),
                        List.of(new FoundTransactions.IncompleteTransaction(7, 1, List.of("d"))),
                        List.of(markerCopy()))),
                List.of(DELETED), List.of());
    }

    private static TopicHistory markerCopy() {
        TopicHistory.Builder copy = TopicHistory.newBuilder().setTopicId(UuidValues.of(DELETED));
        copy.addDeletionsBuilder().setName("d").setAtMs(1).setPartitions(1).addMarkersBuilder()
                .setProducerId(8).setCommit(true);
        return copy.build();
    }

    private static StoredLog log(Uuid id, String topic, boolean isKept) {
        return new StoredLog(new TopicIdPartition(id, 0, topic), 0, 10, 0, 7, isKept);
    }

    private static ByteBuffer checksum(byte[] bytes) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes);
        return ByteBuffer.allocate(Integer.BYTES).putInt(0, (int) checksum.getValue());
    }

    private static Disk diskWith(byte[] content) throws IOException {
        Disk disk = new SimulatedDisk(0);
        disk.createDirectories(Objects.requireNonNull(FILE.getParent()));
        new AtomicFile(disk, FILE).write(ByteBuffer.wrap(content));
        return disk;
    }
}
