package io.tidemark.replication.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.partition.UnscrubbedPartitions;
import io.tidemark.replication.repair.RepairSource;
import io.tidemark.replication.repair.ScrubProgress;
import io.tidemark.replication.repair.ScrubRun;
import io.tidemark.replication.request.FetchedPartition;
import io.tidemark.replication.shard.ShardPartitions;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Damage in a replica's log is repaired from another replica, and no reader notices. */
class ReplicaRepairTest {
    private static final int BITS_APART = 83;

    private final DamagedReplica replica = new DamagedReplica().with(40);
    private final List<ByteBuffer> batches = replica.readAll();
    private final Map<String, ByteBuffer> files = replica.files();
    private final List<Path> segments = replica.segments();

    @Test
    void aReaderThatMeetsAFlippedBitWaitsUntilItIsRepaired() throws IOException {
        replica.it.disk.flipBit(segments.get(1), 8 * 100);
        reopen();
        long offset = offsetOf(segments.get(1));
        FetchedPartition first = replica.it
                .call(() -> replica.it.partition.fetch(DamagedReplica.fetchFrom(offset), true));
        assertThat(first.error()).isEqualTo(Errors.NONE);
        assertThat(first.records()).isNull();
        requireRepaired();
        assertThat(replica.requests).hasSize(1);
        assertThat(replica.it.isDamaged).as("it was repaired at once").isFalse();
    }

    @Test
    void eachFlippedBitIsRepaired() throws IOException {
        int phase = 0;
        for (Path segment : segments.subList(0, segments.size() - 1)) {
            long bits = 8L * sizeOf(segment);
            for (long bit = phase++; bit < bits; bit += BITS_APART) {
                replica.it.disk.flipBit(segment, bit);
                reopen();
                try {
                    requireRepaired();
                } catch (AssertionError e) {
                    throw new AssertionError("bit " + bit % 8 + " of byte " + bit / 8 + " in " + segment, e);
                }
            }
        }
    }

    @Test
    void zeroedBytesOfSeveralBatchesAreRepaired() {
        replica.it.passMs(1);
        replica.overwrite(segments.get(1), 300, new byte[1_200]);
        requireRepaired();
        replica.it.passMs(1);
        replica.overwrite(segments.get(2), 0, new byte[sizeOf(segments.get(2))]);
        requireRepaired();
    }

    @Test
    void aTruncatedSegmentIsRepaired() throws IOException {
        for (int size : new int[] {1_500, 700, 30, 0}) {
            replica.it.disk.truncateExternally(segments.get(1), size);
            reopen();
            requireRepaired();
        }
    }

    @Test
    void aMissingSegmentIsRepaired() throws IOException {
        reopen();
        replica.it.disk.delete(segments.get(2));
        requireRepaired();
    }

    @Test
    void damageOfDeletedRecordsDoesNotMatter() throws IOException {
        replica.it.disk.flipBit(segments.get(0), 8 * 100);
        reopen();
        replica.isReachable = false;
        replica.it.call(() -> replica.it.partition.fetch(DamagedReplica.fetchFrom(0), true));
        replica.it.passMs(100);
        assertThat(replica.it.isDamaged).isTrue();
        replica.it.run(
                () -> replica.it.partition.deleteRecords(offsetOf(segments.get(1)), 1_000, (_, _) -> {}));
        replica.it.passMs(100);
        assertThat(replica.it.isDamaged).isFalse();
    }

    @Test
    void aScrubFindsAllDamageAndHealsIt() throws IOException {
        ShardPartitions partitions = UnscrubbedPartitions.of(replica.it.context(), 300_000, null);
        replica.it.run(() -> partitions.add(replica.it.partition));
        replica.it.disk.flipBit(segments.get(0), 8 * 100);
        replica.it.disk.flipBit(segments.get(0), 8 * 1_500);
        replica.it.disk.truncateExternally(segments.get(1), 777);
        replica.it.disk.delete(segments.get(2));
        ScrubRun run = Objects.requireNonNull(replica.it.call(() -> partitions.scrub(_ -> true, true)));
        replica.it.passMs(100);
        ScrubProgress progress = replica.it.call(run::progress);
        assertThat(progress.isDone()).isTrue();
        assertThat(progress.found()).isEqualTo(4);
        assertThat(progress.healed()).isEqualTo(4);
        assertThat(progress.left()).isZero();
        assertThat(progress.bytesRead()).isBetween(4_000L, 40_000L);
        assertThat(replica.files()).isEqualTo(files);
        assertThat(replica.readAll()).isEqualTo(batches);
    }

    @Test
    void damageWithoutACopyIsAnErrorForReadersAndIsTriedAgainLater() throws IOException {
        replica.it.repairs = RepairSource.NONE;
        replica.it.disk.flipBit(segments.get(1), 8 * 100);
        reopen();
        long offset = offsetOf(segments.get(1));
        assertThat(errorAt(offset)).isEqualTo(Errors.NONE);
        replica.it.passMs(1_000);
        assertThat(errorAt(offset)).isEqualTo(Errors.CORRUPT_MESSAGE);
        assertThat(replica.it.isDamaged).isTrue();
        assertThat(replica.files()).as("what is damaged is kept").isNotEqualTo(files);
        assertThat(errorAt(0)).as("other records are served").isEqualTo(Errors.NONE);

        replica.connect();
        replica.it.passMs(600_000);
        requireRepaired();
        assertThat(replica.it.isDamaged).isFalse();
    }

    @Test
    void damageWithoutACopyDoesNotDelayTheRetriesForOtherDamage() throws IOException {
        replica.it.repairs = RepairSource.NONE;
        replica.it.disk.flipBit(segments.get(1), 8 * 100);
        replica.it.disk.flipBit(segments.get(2), 8 * 100);
        reopen();
        errorAt(offsetOf(segments.get(1)));
        replica.it.passMs(1_000);

        replica.connect();
        replica.isReachable = false;
        errorAt(offsetOf(segments.get(2)));
        replica.it.passMs(100);
        replica.isReachable = true;
        replica.it.passMs(1_000);

        String repaired = segments.get(2).getFileName().toString();
        assertThat(replica.files().get(repaired)).isEqualTo(files.get(repaired));
    }

    @Test
    void readersWaitUntilAReplicaCanBeReached() throws IOException {
        replica.isReachable = false;
        replica.it.disk.flipBit(segments.get(1), 8 * 100);
        reopen();
        long offset = offsetOf(segments.get(1));
        for (int i = 0; i < 10; i++) {
            assertThat(errorAt(offset)).isEqualTo(Errors.NONE);
            replica.it.passMs(5_000);
        }
        assertThat(replica.it.isDamaged).isTrue();
        assertThat(replica.requests).hasSizeBetween(5, 12);
        replica.isReachable = true;
        replica.it.passMs(30_000);
        requireRepaired();
    }

    @Test
    void aDamagedCopyIsReplacedByThatOfAnotherReplica() throws IOException {
        replica.spoil = bytes -> bytes.put(70, (byte) (bytes.get(70) + 1));
        replica.it.disk.flipBit(segments.get(1), 8 * 100);
        reopen();
        requireRepaired();
        assertThat(replica.requests).hasSize(2);
        assertThat(replica.requests.getLast().excluded()).containsExactly(3);
    }

    private Errors errorAt(long offset) {
        FetchedPartition found = replica.it
                .call(() -> replica.it.partition.fetch(DamagedReplica.fetchFrom(offset), true));
        found.release();
        return found.error();
    }

    private int sizeOf(Path segment) {
        return Objects.requireNonNull(files.get(segment.getFileName().toString())).limit();
    }

    private static long offsetOf(Path segment) {
        return Long.parseLong(segment.getFileName().toString().substring(0, 20));
    }

    /** Makes the log forget which bytes it has verified. */
    private void reopen() {
        replica.it.run(replica.it.log::closeFiles);
    }

    private void requireRepaired() {
        assertThat(replica.readAll()).isEqualTo(batches);
        assertThat(replica.files()).isEqualTo(files);
    }
}
