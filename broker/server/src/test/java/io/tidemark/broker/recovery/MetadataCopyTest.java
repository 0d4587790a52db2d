package io.tidemark.broker.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.controller.storage.ImageFile;
import io.tidemark.replication.checkpoint.DurableDirectory;
import io.tidemark.sim.SimulatedDisk;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class MetadataCopyTest {
    private static final List<Path> DIRECTORIES = List.of(Path.of("/a"), Path.of("/b"), Path.of("/c"));
    private static final Path FIRST = DIRECTORIES.getFirst().resolve(RecoveryFiles.METADATA_COPY);

    private final SimulatedDisk disk = new SimulatedDisk(1);
    private final SimulatedScheduler scheduler = new SimulatedScheduler(1);
    private final SimulatedShard shard = scheduler.shard("metadata");
    private final MetadataCopy copy = new MetadataCopy(1, disk, () -> DIRECTORIES, shard, Runnable::run);
    private ClusterImage image = ClusterImage.EMPTY.replay(Events.registered(1, 5))
            .replay(Events.unfenced(1, 5));

    MetadataCopyTest() throws IOException {
        for (Path each : DIRECTORIES)
            DurableDirectory.create(disk, each);
        copy.onRegistered(5);
    }

    @Test
    void changesAreWrittenTogetherToTwoDirectoriesAndNothingWhileIdle() throws Exception {
        apply(List.of(), 10);
        apply(List.of(), 11);
        passMs(MetadataCopy.MIN_DELAY_MS);
        long operations = disk.operationCount();
        scheduler.runUntilIdle(10);

        assertThat(disk.operationCount()).isEqualTo(operations);
        assertThat(ImageFile.read(disk, FIRST)).isEqualTo(image);
        assertThat(disk.names(DIRECTORIES.get(1))).containsExactly(RecoveryFiles.METADATA_COPY);
        assertThat(disk.names(DIRECTORIES.get(MetadataCopy.MAX_DIRECTORIES))).isEmpty();
    }

    @Test
    void theHistoryThatAStartReplaysIsNotWritten() throws Exception {
        copy.onRegistered(6);
        apply(List.of(), 10);
        passMs(MetadataCopy.MIN_DELAY_MS);

        assertThat(disk.exists(FIRST)).isFalse();
    }

    @Test
    void aHundredThousandPartitionsAreWrittenAtTheBoundedRate() throws Exception {
        Uuid id = new Uuid(1, 1);
        apply(List.of(Events.topic(id, "t")), 9);
        apply(IntStream.range(0, 100_000)
                .mapToObj(each -> Events.created(Events.partition(id, each, 1, 2, 3))).toList(), 10);
        passMs(MetadataCopy.MIN_DELAY_MS);
        long delayMs = 1_000 * disk.size(FIRST) / MetadataCopy.BYTES_PER_SECOND;
        assertThat(delayMs).isBetween(15_000L, 20_000L);

        apply(List.of(), 11);
        passMs(delayMs - 10);
        assertThat(ImageFile.endOffset(disk, FIRST)).isEqualTo(10);
        passMs(10);
        assertThat(ImageFile.endOffset(disk, FIRST)).isEqualTo(11);
    }

    @Test
    void aFailedWriteIsRepeated() throws Exception {
        DIRECTORIES.forEach(disk.faults()::failUnder);
        apply(List.of(), 10);
        passMs(MetadataCopy.MIN_DELAY_MS);
        disk.faults().heal();
        assertThat(disk.exists(FIRST)).isFalse();

        passMs(MetadataCopy.RETRY_MS);
        assertThat(ImageFile.read(disk, FIRST)).isEqualTo(image);
    }

    @Test
    void aCopyThatTheLogDoesNotContinueIsSetAside() throws Exception {
        ImageFile.write(disk, FIRST, image.replay(List.of(), 50).after());
        apply(List.of(), 10);
        passMs(MetadataCopy.MIN_DELAY_MS);
        apply(Events.recovered(1_000), 1_000);
        passMs(MetadataCopy.MIN_DELAY_MS);

        assertThat(ImageFile.endOffset(disk, Path.of(FIRST + ".former.1"))).isEqualTo(50);
        assertThat(ImageFile.endOffset(disk, Path.of(FIRST + ".former.2"))).isEqualTo(10);
        assertThat(RecoveryFiles.recoveryId(disk, DIRECTORIES)).isEqualTo(1_000);
    }

    private void apply(List<MetadataRecord> records, long endOffset) {
        ClusterDelta delta = image.replay(records, endOffset);
        image = delta.after();
        shard.run(() -> copy.onDelta(delta));
    }

    private void passMs(long ms) {
        scheduler.runForMs(ms + 1, 100);
    }
}
