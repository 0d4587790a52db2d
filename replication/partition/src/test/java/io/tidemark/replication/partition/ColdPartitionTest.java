package io.tidemark.replication.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.port.Disk;
import io.tidemark.common.port.DiskFile;
import io.tidemark.replication.fetch.OffsetLookup;
import io.tidemark.replication.fetch.ShardFetchSession;
import io.tidemark.replication.fetch.ShardFetchSession.FetchParams;
import io.tidemark.replication.log.Batches;
import io.tidemark.replication.log.LogConfig;
import io.tidemark.replication.record.AppendOrigin;
import io.tidemark.replication.record.LogRegion;
import io.tidemark.replication.request.FetchReader;
import io.tidemark.replication.request.FetchedPartition;
import io.tidemark.replication.request.FoundOffset;
import io.tidemark.replication.request.OffsetQuery;
import io.tidemark.replication.request.PartitionFetch;
import io.tidemark.replication.request.ProduceRequest;
import io.tidemark.sim.QuietLogging;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads a replica whose files are not cached. Each test fails at any read or lookup on the shard that needs the disk. */
@ExtendWith(QuietLogging.class)
class ColdPartitionTest {
    private static final int MIB = 1 << 20;
    private static final int VALUE_BYTES = 10_000;
    private static final int BATCHES = 700;
    private static final FetchReader CONSUMER = new FetchReader.Consumer(false, false);
    private static final Path FIRST_SEGMENT = Path.of("/data/t-0/00000000000000000000.log");

    private final OneReplica it = new OneReplica(segmentsOf(3 * MIB), 1);
    private final TestFetchSessions sessions = new TestFetchSessions(it);
    private final long startMs = it.scheduler.clock().wallMs();

    static Stream<Arguments> readers() {
        return Stream
                .of(CONSUMER, new FetchReader.Consumer(true, true),
                        new FetchReader.Follower(2, 20, 0, FetchReader.Follower.ALL_VERIFIED),
                        new FetchReader.Repair())
                .flatMap(reader -> Stream.of(Arguments.of(reader, true), Arguments.of(reader, false)));
    }

    @ParameterizedTest
    @MethodSource("readers")
    void fetchWithoutAWaitGetsEachRecord(FetchReader reader, boolean isCacheVisible) {
        write(BATCHES);
        it.evict();
        if (!isCacheVisible)
            it.disk.pageCache().hide();
        assertThat(readAll(reader)).isEqualTo(BATCHES);
    }

    @Test
    void fetchWithoutAWaitIsAnsweredAlthoughTheDiskHangs() {
        write(10);
        it.evict();
        sessions.open(at(CONSUMER, 0), new FetchParams(0, MIB, 0));
        it.passMs(ShardFetchSession.LOAD_WAIT_MS - 1);
        assertThat(sessions.results).isEmpty();
        it.passMs(1);
        assertThat(sessions.results).singleElement().matches(FetchedPartition::isLoading);
    }

    @Test
    void cachedRecordsNeedNoLoad() {
        write(BATCHES);
        it.run(it.log::closeFiles);
        assertThat(it.consumerFetches(50, true).bytes()).isEqualTo(MIB);
        assertThat(it.loads).isEmpty();
    }

    @Test
    void abortedTransactionsComeFromAColdIndex() {
        writeAborted();
        it.evict();
        assertThat(fetch(new FetchReader.Consumer(true, true), 0).aborted()).hasSize(1);
    }

    @Test
    void compactionBecomesDueOnASystemThatDoesNotTellWhatIsCached() {
        it.log.reconfigure(
                segmentsOf(VALUE_BYTES * 2).with(new LogConfig.Compaction(true, 0, 0, Long.MAX_VALUE, 0)));
        writeAborted();
        write(4);
        it.run(it.log::flush);
        it.evict();
        it.disk.pageCache().hide();
        assertThat(it.call(() -> it.partition.cleaning().dirtyPart() == null)).isTrue();
        it.runLoads();
        it.passMs(15_000);
        assertThat(it.call(() -> it.partition.cleaning().dirtyPart() != null)).isTrue();
    }

    /** The shard remembers only 1,024 loads that the system does not confirm. */
    @Test
    void compactionBecomesDueWithMoreTransactionIndexesThanLoadsAreRemembered() {
        it.log.reconfigure(segmentsOf(200).with(new LogConfig.Compaction(true, 0, 0, Long.MAX_VALUE, 0)));
        it.lead(1, 1);
        for (int producer = 0; producer < 1_100; producer++) abort(producer);
        it.run(it.log::flush);
        it.evict();
        it.disk.pageCache().hide();
        assertThat(it.call(() -> it.partition.cleaning().dirtyPart() == null)).isTrue();
        it.runLoads();
        assertThat(it.call(() -> it.partition.cleaning().dirtyPart() != null)).isTrue();
    }

    private void writeAborted() {
        write(1);
        abort(7);
    }

    private void abort(long producer) {
        it.produce(1, Batches.transactional(producer, (short) 0, 0, startMs, new byte[10]));
        it.run(() -> it.partition
                .append(new ProduceRequest(Batches.marker(producer, (short) 0, startMs, false),
                        AppendOrigin.COORDINATOR, 1, 1000, 1, new OneReplica.ProduceResults())));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void lookupByTimeWaitsForItsLoads(boolean isIndexLost) throws IOException {
        write(BATCHES);
        restart();
        if (isIndexLost)
            it.disk.truncateExternally(FIRST_SEGMENT.resolveSibling("00000000000000000000.timeindex"), 0);
        it.evict();
        List<FoundOffset> found = new ArrayList<>();
        it.run(new OffsetLookup(it.shard, it.partition, new OffsetQuery(startMs + 450, 2, false, false),
                1_000,
                found::add)::start);
        it.runLoads();
        assertThat(found).extracting(FoundOffset::offset).containsExactly(450L);
    }

    @Test
    void retentionContinuesAfterTheTimestampsAreLoaded() {
        write(BATCHES);
        restart();
        it.passMs(it.log.config().retention().ms() - 500);
        it.evict();
        it.run(it.partition::applyRetention);
        assertThat(it.log.logStartOffset()).isZero();
        it.runLoads();
        assertThat(it.log.logStartOffset()).isBetween(1L, 500L);
    }

    /** A segment without timestamps is as old as its file. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void retentionEndsWithMoreSegmentsThanLoadsAreRemembered(boolean hasTimestamps) {
        int segments = 1_100;
        it.log.reconfigure(segmentsOf(100));
        it.lead(1, 1);
        for (int i = 0; i < segments; i++)
            it.produce(1, Batches.of(hasTimestamps ? startMs : -1, new byte[10]));
        restart();
        it.passMs(it.log.config().retention().ms() + 1);
        it.produce(1, Batches.of(it.scheduler.clock().wallMs(), new byte[10]));
        it.run(it.log::flush);
        it.evict();
        it.disk.pageCache().hide();
        it.run(it.partition::applyRetention);
        it.runLoads(10 * segments);
        assertThat(it.log.logStartOffset()).as("the last one has a new record").isEqualTo(segments - 1);
    }

    @Test
    void anAppendMakesASegmentWithoutTimestampsYoungAgain() {
        it.lead(1, 1);
        for (int i = 0; i < 3; i++) {
            it.produce(1, Batches.of(-1, new byte[10]));
            it.passMs(it.log.config().retention().ms() - 1_000);
            it.run(it.partition::applyRetention);
            it.run(it.log::flush);
            it.run(it.partition::applyRetention);
        }
        assertThat(it.log.logStartOffset()).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 100})
    void bytesThatHaveRottedOnTheDiskAreNotServed(int segmentMib) throws IOException {
        it.log.reconfigure(segmentsOf(segmentMib * MIB));
        write(BATCHES);
        it.disk.flipBit(FIRST_SEGMENT, 8L * (MIB / 2));
        it.evict();
        assertThat(fetch(CONSUMER, 0).bytes()).isBetween(MIB / 2 - 2 * VALUE_BYTES, MIB / 2);
    }

    @Test
    void shardDoesNotVerifyALoadedChunkAgain() throws IOException {
        write(BATCHES);
        it.evict();
        for (int i = 0; i < OneReplica.MAX_LOADS && !isCached(0); i++) {
            it.consumerFetches(0, false);
            it.runLoads();
        }
        it.disk.flipBit(FIRST_SEGMENT, 8L * (MIB / 2));
        assertThat(it.consumerFetches(0, false).bytes()).isEqualTo(MIB);
    }

    @Test
    void recordsMayBeDeletedDuringTheirLoad() {
        write(BATCHES);
        it.run(it.log::flush);
        it.consumerFetches(0, false);
        it.passMs(1_000);
        it.disk.pageCache().evictPages();
        sessions.open(at(CONSUMER, 0), new FetchParams(1, MIB, 500));
        it.run(() -> it.partition.deleteRecords(BATCHES, 0, (_, _) -> {}));
        assertThat(it.loads).isNotEmpty();
        it.runLoads();
        assertThat(sessions.results).extracting(FetchedPartition::error)
                .containsExactly(Errors.OFFSET_OUT_OF_RANGE);
        assertThat(it.partition.isOffline()).isFalse();
    }

    @Test
    void memberThatWaitsForTheLeadersDiskIsNeitherSilentNorCaughtUp() {
        it.lead(1, 1, 2);
        it.run(() -> it.partition
                .append(new ProduceRequest(Batches.of(startMs, new byte[10]), AppendOrigin.CLIENT,
                        ProduceRequest.ALL, 60_000, 1, new OneReplica.ProduceResults())));
        it.passMs(300);
        it.disk.pageCache().evictPages();
        assertThat(it.followerFetches(2, 0, 1).isLoading()).isTrue();
        it.passMs(5_000);
        assertThat(it.proposed).isEmpty();
        assertThat(it.log.highWatermark()).isZero();
        it.runLoads();
        it.passMs(5_000);
        assertThat(it.proposed).as("it does not fetch after the load").hasSize(1);
    }

    @Test
    void backfillIsReadAheadAndLeavesLittleInTheCache() throws IOException {
        it.log.reconfigure(segmentsOf(100 * MIB));
        write(4_700);
        it.evict();
        fetch(CONSUMER, 0);
        assertThat(isCached(2)).as("after a single fetch").isFalse();
        fetch(CONSUMER, 110);
        assertThat(isCached(5)).isTrue();
        assertThat(isCached(8)).isFalse();
        readAll(CONSUMER);
        assertThat(isCached(0)).isFalse();
        assertThat(isCached(20)).isTrue();
    }

    private static LogConfig segmentsOf(int bytes) {
        return LogConfig.DEFAULT.with(new LogConfig.Rolling(bytes, Long.MAX_VALUE, 0, MIB, 4096));
    }

    private void write(int batches) {
        it.lead(1, 1);
        for (int i = 0; i < batches; i++) it.produce(1, Batches.of(startMs + i, new byte[VALUE_BYTES]));
    }

    private void restart() {
        it.run(it.log::flush);
        it.store.checkpoint();
        it.restart();
        it.lead(2, 1);
    }

    private boolean isCached(long mebibyte) throws IOException {
        try (DiskFile file = it.disk.open(FIRST_SEGMENT, Disk.Mode.READ)) {
            return file.cachedBytes(mebibyte * MIB, MIB) == MIB;
        }
    }

    private static PartitionFetch at(FetchReader reader, long offset) {
        return new PartitionFetch(reader, offset, PartitionFetch.NO_EPOCH, PartitionFetch.NO_EPOCH, MIB);
    }

    private FetchedPartition fetch(FetchReader reader, long offset) {
        ShardFetchSession session = sessions.open(at(reader, offset), new FetchParams(1, MIB, 0));
        it.runLoads();
        it.run(session::close);
        return sessions.results.removeLast();
    }

    /** Reads the records on the shard, as a connection does; returns their number. */
    private long readAll(FetchReader reader) {
        long next = 0;
        while (next < it.log.logEndOffset()) {
            LogRegion region = Objects.requireNonNull(fetch(reader, next).records());
            ByteBuffer bytes = it.call(() -> History.bytes(region.retainedSlice(0, region.bytes())));
            for (var batch : MemoryRecords.readableRecords(bytes).batches())
                assertThat(batch.baseOffset()).isEqualTo(next++);
        }
        return next;
    }
}
