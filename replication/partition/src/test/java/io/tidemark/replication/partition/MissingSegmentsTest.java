package io.tidemark.replication.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.log.Batches;
import io.tidemark.replication.log.LogConfig.Compaction;
import io.tidemark.replication.log.LogConfig.Retention;
import io.tidemark.replication.log.LogConfig.Tiering;
import io.tidemark.replication.producer.AbortedTransaction;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.repair.RepairSource;
import io.tidemark.replication.request.ProduceRequest;
import io.tidemark.replication.shard.ShardPartitions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Segments that somebody deletes while their node is stopped. */
class MissingSegmentsTest {
    private static final long PRODUCER = 7;

    private DamagedReplica replica = new DamagedReplica();

    @Test
    void firstSegmentsThatAreDeletedAfterACleanStopAreRestored() {
        List<ByteBuffer> batches = replica.with(80).readAll();
        int count = replica.segments().size();
        restartWithout(replica.segments().subList(0, 4));
        assertThat(replica.it.log.logStartOffset()).as("what followers delete").isZero();
        replica.it.restart();
        replica.it.lead(3, OneReplica.SELF);
        assertThat(replica.readAll()).isEqualTo(batches);
        assertThat(replica.segments().size()).as("they do not become one").isBetween(count - 1, count);
    }

    @Test
    void aScrubRestoresThem() {
        List<ByteBuffer> batches = replica.with(80).readAll();
        restartWithout(replica.segments().subList(0, 4));
        ShardPartitions partitions = new ShardPartitions(replica.it.context(), 300_000);
        replica.it.run(() -> {
            partitions.add(replica.it.partition);
            partitions.scrub(_ -> true, true);
        });
        replica.it.passMs(1_000);
        replica.it.repairs = RepairSource.NONE;
        assertThat(replica.readAll()).isEqualTo(batches);
    }

    @Test
    void withoutACopyReadersSkipThem() {
        List<ByteBuffer> batches = replica.with(40).readAll();
        long second = offsetOf(replica.segments().get(1));
        replica.other.run(() -> replica.other.log.advanceLogStartOffset(second));
        restartWithout(replica.segments().subList(0, 1));
        assertThat(replica.readAll())
                .isEqualTo(batches.stream().filter(batch -> batch.getLong(0) >= second).toList());
    }

    @Test
    void theirPlaceDoesNotHoldUpRetention() {
        restartWithout(replica.with(40).segments().subList(0, 1));
        replica.it
                .run(() -> replica.it.log.reconfigure(DamagedReplica.CONFIG.with(new Retention(60_000, -1))));
        replica.it.run(replica.it.log::applyRetention);
        assertThat(replica.it.log.logStartOffset()).isZero();
        replica.it.passMs(61_000);
        replica.it.run(replica.it.log::applyRetention);
        assertThat(replica.it.log.logStartOffset()).isGreaterThan(offsetOf(replica.segments().get(1)));
    }

    @Test
    void theirPlaceDoesNotHoldUpCompaction() throws IOException {
        replica = new DamagedReplica(
                DamagedReplica.CONFIG.with(new Compaction(true, 0, 0, Long.MAX_VALUE, 1_000)));
        restartWithout(replica.withKeys(60).segments().subList(0, 1));
        DamagedReplica.compact(replica.it);
        assertThat(replica.it.log.logStartOffset()).isZero();
        assertThat(replica.readNewest()).isEqualTo(replica.newest);
    }

    @Test
    void withRemoteStorageTheLocalLogBeginsAfterThem() {
        long second = offsetOf(replica.with(40).segments().get(1));
        restartWithout(replica.segments().subList(0, 1));
        replica.it.run(() -> replica.it.log
                .reconfigure(DamagedReplica.CONFIG.with(new Tiering(true, Retention.FOR_EVER, true, false))));
        assertThat(replica.it.log.logStartOffset()).isEqualTo(second);
    }

    @Test
    void withoutACheckpointTheLogBeginsAtItsFirstSegment() {
        long second = offsetOf(replica.with(40).segments().get(1));
        restartWithout(List.of(replica.segments().getFirst(), Path.of("/data/log-start-offset-checkpoint")));
        assertThat(replica.it.log.logStartOffset()).isEqualTo(second);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aRestoredSegmentHasItsAbortedTransactions(int index) {
        while (replica.segments().size() <= index) replica.with(1);
        replica.it.produce(1, Batches.transactional(PRODUCER, (short) 0, 0, 1, new byte[10]));
        ByteBuffer abort = Batches.marker(PRODUCER, (short) 0, 1, false);
        replica.it.run(() -> replica.it.partition.append(
                new ProduceRequest(abort, AppendOrigin.COORDINATOR, 1, 1000, 1,
                        new OneReplica.ProduceResults())));
        replica.with(40);
        List<AbortedTransaction> before = aborted();
        assertThat(before).hasSize(1);
        restartWithout(List.of(replica.segments().get(index)));
        replica.readAll();
        assertThat(aborted()).isEqualTo(before);
        replica.it.restart();
        assertThat(aborted()).isEqualTo(before);
    }

    private List<AbortedTransaction> aborted() {
        return replica.it.call(() -> replica.it.log.abortedTransactions(0, Long.MAX_VALUE));
    }

    private void restartWithout(List<Path> files) {
        replica.it.process.kill();
        replica.it.store.closeCleanly(1);
        replica.it.restart(() -> {
            try {
                for (Path file : files) replica.it.disk.delete(file);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        replica.it.lead(2, OneReplica.SELF);
    }

    private static long offsetOf(Path segment) {
        return Long.parseLong(segment.getFileName().toString().substring(0, 20));
    }
}
