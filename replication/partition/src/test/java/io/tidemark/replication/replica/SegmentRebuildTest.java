package io.tidemark.replication.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.LogConfig.Compaction;
import io.tidemark.replication.partition.OneReplica;
import io.tidemark.replication.record.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Segments are rewritten where the missing batches do not fit into the damaged bytes. */
class SegmentRebuildTest {
    private static final LogConfig COMPACTED = DamagedReplica.CONFIG
            .with(new Compaction(true, 0, 0, Long.MAX_VALUE, 1_000));

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCompactedLogIsRepairedFromOneThatIsCompactedMoreOrLess(boolean isOtherCompacted)
            throws IOException {
        DamagedReplica replica = new DamagedReplica(COMPACTED).withKeys(60);
        DamagedReplica.compact(isOtherCompacted ? replica.other : replica.it);
        List<Path> segments = replica.segments();
        for (Path segment : segments.subList(0, segments.size() - 1)) {
            long size = replica.it.disk.size(segment);
            for (long at = 5; at < size; at += 211) {
                replica.it.disk.flipBit(segment, 8 * at);
                replica.it.run(replica.it.log::closeFiles);
                assertThat(replica.readNewest()).as("byte %s of %s", at, segment).isEqualTo(replica.newest);
                if (replica.it.disk.size(segment) <= at + 211)
                    break;
            }
        }
        replica.it.restart();
        replica.it.lead(2, OneReplica.SELF);
        assertThat(replica.readNewest()).isEqualTo(replica.newest);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 40, 700, 1_500})
    void aSegmentThatWasTruncatedWhileTheNodeWasStoppedGetsItsRecordsBack(int size) {
        DamagedReplica replica = new DamagedReplica().with(40);
        List<ByteBuffer> batches = replica.readAll();
        Path segment = replica.segments().get(1);
        replica.it.restart(() -> {
            try {
                replica.it.disk.truncateExternally(segment, size);
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        });
        requireHealed(replica, batches);
    }

    @Test
    void segmentsThatAreMissingAtTheStartAreInserted() {
        DamagedReplica replica = new DamagedReplica().with(80);
        List<ByteBuffer> batches = replica.readAll();
        List<Path> segments = replica.segments();
        replica.it.restart(() -> {
            try {
                for (Path gone : segments.subList(2, 5)) replica.it.disk.delete(gone);
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        });
        requireHealed(replica, batches);
        assertThat(replica.segments().size()).as("they do not become part of another one")
                .isBetween(segments.size() - 1, segments.size());
    }

    /** The other replicas have deleted the first records of the damaged part, too. */
    @Test
    void deletedRecordsAreNotNeededForARepair() throws IOException {
        DamagedReplica replica = new DamagedReplica().with(40);
        long start = Long.parseLong(replica.segments().get(1).getFileName().toString().substring(0, 20)) + 9;
        for (OneReplica each : List.of(replica.it, replica.other))
            each.run(() -> each.log.advanceLogStartOffset(start));
        List<ByteBuffer> batches = replica.readAll();
        replica.it.disk.truncateExternally(replica.segments().get(1), 100);
        replica.it.run(replica.it.log::closeFiles);
        assertThat(replica.readAll()).isEqualTo(batches);
        replica.it.store.checkpoint();
        replica.it.restart();
        replica.it.lead(2, OneReplica.SELF);
        assertThat(replica.readAll()).isEqualTo(batches);
    }

    @Test
    void damageAmongDeletedRecordsDoesNotHideThoseAfterIt() throws IOException {
        DamagedReplica replica = new DamagedReplica(DamagedReplica.CONFIG
                .with(new LogConfig.Rolling(2_000, Long.MAX_VALUE, 0, 10 << 20, 4096))).with(40);
        Path segment = replica.segments().get(1);
        long start = Long.parseLong(segment.getFileName().toString().substring(0, 20)) + 9;
        for (OneReplica each : List.of(replica.it, replica.other))
            each.run(() -> each.log.advanceLogStartOffset(start));
        List<ByteBuffer> batches = replica.readAll();
        replica.it.disk.flipBit(segment, 8L * RecordBatch.MAGIC_AT);
        replica.it.run(replica.it.log::closeFiles);
        assertThat(replica.readAll()).isEqualTo(batches);
        replica.it.store.checkpoint();
        requireHealed(replica, batches);
    }

    private static void requireHealed(DamagedReplica replica, List<ByteBuffer> batches) {
        for (int epoch = 2; epoch < 4; epoch++) {
            replica.it.lead(epoch, OneReplica.SELF);
            replica.it.run(() -> replica.it.log.advanceHighWatermark(replica.it.log.logEndOffset()));
            assertThat(replica.readAll()).isEqualTo(batches);
            replica.it.restart();
        }
    }
}
