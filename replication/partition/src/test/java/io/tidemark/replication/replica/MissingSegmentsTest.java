package io.tidemark.replication.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.checkpoint.AtomicFile;
import io.tidemark.replication.log.Batches;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.log.LogConfig.Compaction;
import io.tidemark.replication.log.LogConfig.Retention;
import io.tidemark.replication.log.LogConfig.Tiering;
import io.tidemark.replication.log.LogTruncation;
import io.tidemark.replication.partition.OneReplica;
import io.tidemark.replication.partition.UnscrubbedPartitions;
import io.tidemark.replication.producer.AbortedTransaction;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.repair.RepairSource;
import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.request.FetchedPartition;
import io.tidemark.replication.request.PartitionFetch;
import io.tidemark.replication.request.ProduceRequest;
import io.tidemark.replication.shard.ShardPartitions;
import io.tidemark.sim.SeededRandomness;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Segments that somebody deletes while their node is stopped. */
class MissingSegmentsTest {
    private static final long PRODUCER = 7;
    private static final LogConfig TIERED = DamagedReplica.CONFIG
            .with(new Tiering(true, Retention.FOR_EVER, true, false, LogConfig.CopyLag.NONE,
                    LogConfig.BacklogLimit.NONE));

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

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void firstSegmentsThatAreDeletedAfterACrashAreRestored(boolean isPowerFailure) {
        List<ByteBuffer> batches = replica.with(80).readAll();
        List<Path> first = replica.segments().subList(0, 4);
        replica.it.store.recordBrokerEpoch(1);
        if (isPowerFailure)
            replica.it.disk.powerFailure(new SeededRandomness(1));

        startWithout(first);

        assertThat(replica.it.log.logStartOffset()).as("what followers delete").isZero();
        assertThat(replica.readAll()).isEqualTo(batches);
    }

    @Test
    void theirRepairDoesNotWaitForAReader() {
        Path first = replica.with(40).segments().getFirst();
        Map<String, ByteBuffer> before = replica.files();

        restartWithout(List.of(first));
        replica.it.passMs(1_000);

        assertThat(replica.files()).isEqualTo(before);
    }

    @Test
    void theRepairOfSeveralSegmentsGoesOnWithoutAReader() {
        List<ByteBuffer> batches = replica.with(80).readAll();
        restartWithout(replica.segments().subList(0, 4));

        replica.it.passMs(1_000);

        replica.isReachable = false;
        assertThat(replica.readAll()).isEqualTo(batches);
    }

    @Test
    void segmentsThatTheLogHasDeletedAreNotMissedThoughTheCheckpointLags() throws IOException {
        long third = offsetOf(replica.with(80).segments().get(2));
        replica.it.store.recordBrokerEpoch(1);
        deleteBelow(third);

        startWithout(List.of());
        replica.it.passMs(1_000);

        assertThat(replica.it.log.logStartOffset()).isEqualTo(third);
        assertThat(replica.requests).isEmpty();
    }

    @Test
    void onlyTheSegmentsAfterThoseAreMissed() throws IOException {
        List<Path> segments = replica.with(80).segments();
        replica.it.store.recordBrokerEpoch(1);
        deleteBelow(offsetOf(segments.get(1)));
        deleteBelow(offsetOf(segments.get(2)));

        startWithout(segments.subList(2, 4));

        assertThat(replica.it.log.logStartOffset()).isEqualTo(offsetOf(segments.get(2)));
        assertThat(replica.it.disk.names(replica.it.log.directory()))
                .filteredOn(name -> name.startsWith("deleted-below-")).hasSize(1);
    }

    @Test
    void aLogThatRestartsAtALaterOffsetMissesNothing() throws IOException {
        replica.with(40).it.store.recordBrokerEpoch(1);
        replica.it.run(() -> new LogTruncation(replica.it.log).prepareFullTruncation(1_000));
        replica.it.store.checkpoint();
        replica.it.run(() -> new LogTruncation(replica.it.log).truncateFullyAndStartAt(1_000, null));

        startWithout(List.of());

        assertThat(replica.it.log.logStartOffset()).isEqualTo(1_000);
    }

    @Test
    void aCrashBeforeALogRestartsAtAnEarlierOffsetIsNoLoss() {
        List<Path> segments = replica.with(40).segments();
        restartWithout(List.of(segments.getFirst(), Path.of("/data/log-start-offset-checkpoint")));
        replica.it.store.recordBrokerEpoch(1);
        replica.it.run(() -> new LogTruncation(replica.it.log).prepareFullTruncation(1));
        replica.it.store.checkpoint();

        startWithout(List.of());

        assertThat(replica.it.log.logStartOffset()).isEqualTo(offsetOf(segments.get(1)));
    }

    @Test
    void anEarlierReleaseMayHaveDeletedThemWithoutAMarker() throws IOException {
        List<Path> segments = replica.with(40).segments();
        replica.it.store.recordBrokerEpoch(1);
        new AtomicFile(replica.it.disk, Path.of("/data/.tidemark_epoch"))
                .write("2 " + replica.it.disk.bootId());

        startWithout(segments.subList(0, 1));

        assertThat(replica.it.log.logStartOffset()).isEqualTo(offsetOf(segments.get(1)));
    }

    @Test
    void thoseOfACompactedLogAreRestoredToo() {
        replica = new DamagedReplica(
                DamagedReplica.CONFIG.with(new Compaction(true, 0, 0, Long.MAX_VALUE, 1_000)));
        List<ByteBuffer> batches = replica.withKeys(60).readAll();
        replica.isReachable = false;
        restartWithout(replica.segments().subList(0, 3));
        replica.flush();
        assertThat(replica.it.call(replica.it.log::dirtyPart)).as("compaction waits for the repair").isNull();

        replica.isReachable = true;

        assertThat(replica.readAll()).isEqualTo(batches);
    }

    @Test
    void aScrubRestoresThem() {
        List<ByteBuffer> batches = replica.with(80).readAll();
        restartWithout(replica.segments().subList(0, 4));
        ShardPartitions partitions = UnscrubbedPartitions.of(replica.it.context(), 300_000, null);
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

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void thoseThatAStuckFollowerHasAreRestoredAndTheRestIsSkipped(int first) {
        List<ByteBuffer> batches = replica.with(80).readAll();
        List<Path> segments = replica.segments();
        long stuckAt = offsetOf(segments.get(first + 1));
        long end = offsetOf(segments.get(first + 3));
        RepairSource follower = replica.it.repairs;
        replica.it.repairs = (request, response) -> (request.firstOffset() < stuckAt ? follower
                : RepairSource.NONE).fetch(request, response);

        restartWithout(segments.subList(first, first + 3));

        assertThat(replica.readAll()).isEqualTo(
                batches.stream().filter(each -> each.getLong(0) < stuckAt || each.getLong(0) >= end)
                        .toList());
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
        replica.it.passMs(1_000);
        DamagedReplica.compact(replica.it);
        assertThat(replica.it.log.logStartOffset()).isZero();
        assertThat(replica.readNewest()).isEqualTo(replica.newest);
    }

    @Test
    void withRemoteStorageTheyAreRestoredToo() {
        List<ByteBuffer> batches = replica.with(40).readAll();
        replica.isReachable = false;
        restartWithout(replica.segments().subList(0, 1));

        replica.it.run(() -> replica.it.log.reconfigure(TIERED));

        assertThat(replica.it.log.logStartOffset()).as("the store may lack them").isZero();
        replica.isReachable = true;
        assertThat(replica.readAll()).isEqualTo(batches);
    }

    @Test
    void withRemoteStorageAndWithoutACopyTheLocalLogBeginsAfterThem() {
        long second = offsetOf(replica.with(40).segments().get(1));
        replica.other.run(() -> replica.other.log.advanceLogStartOffset(second));
        restartWithout(replica.segments().subList(0, 1));

        replica.it.run(() -> replica.it.log.reconfigure(TIERED));
        replica.it.passMs(2_000);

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
        abort();
        replica.with(40);
        List<AbortedTransaction> before = aborted();
        assertThat(before).hasSize(1);
        restartWithout(List.of(replica.segments().get(index)));
        replica.readAll();
        assertThat(aborted()).isEqualTo(before);
        replica.it.restart();
        assertThat(aborted()).isEqualTo(before);
    }

    @Test
    void aReaderOfCommittedRecordsWaitsForAMissingAbortMarker() {
        replica.it.produce(1, Batches.transactional(PRODUCER, (short) 0, 0, 1, new byte[10]));
        while (replica.segments().size() < 3) replica.with(1);
        abort();
        replica.with(40).isReachable = false;
        restartWithout(replica.segments().subList(1, 3));

        assertThat(fetchCommitted().records()).isNull();
        restartWithout(List.of());
        assertThat(fetchCommitted().records()).as("after a restart").isNull();

        replica.isReachable = true;
        replica.it.passMs(1_000);
        assertThat(fetchCommitted().aborted()).hasSize(1);
    }

    private FetchedPartition fetchCommitted() {
        PartitionFetch fetch = new PartitionFetch(new FetchReader.Consumer(true, false), 0,
                PartitionFetch.NO_EPOCH, PartitionFetch.NO_EPOCH, 1 << 20);
        return replica.it.call(() -> replica.it.partition.fetch(fetch, true));
    }

    private void abort() {
        ByteBuffer abort = Batches.marker(PRODUCER, (short) 0, 1, false);
        replica.it.run(() -> replica.it.partition.append(
                new ProduceRequest(abort, AppendOrigin.COORDINATOR, 1, 1000, 1,
                        new OneReplica.ProduceResults())));
    }

    private List<AbortedTransaction> aborted() {
        return replica.it.call(() -> replica.it.log.abortedTransactions(0, Long.MAX_VALUE));
    }

    private void restartWithout(List<Path> files) {
        replica.it.process.kill();
        replica.it.store.closeCleanly(1);
        startWithout(files);
    }

    /** Deletes segments as retention does, without writing a checkpoint. */
    private void deleteBelow(long offset) throws IOException {
        replica.it.call(() -> replica.it.log.advanceLogStartOffset(offset)).mark();
    }

    private void startWithout(List<Path> files) {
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
