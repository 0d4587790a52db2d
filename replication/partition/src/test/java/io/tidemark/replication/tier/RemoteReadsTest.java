package io.tidemark.replication.tier;

import static io.tidemark.replication.tier.TieredReplica.CONFIG;
import static io.tidemark.replication.tier.TieredReplica.range;
import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.replication.log.Batches;
import io.tidemark.replication.log.LogConfig.Rolling;
import io.tidemark.replication.objectstore.StoreHealth;
import io.tidemark.sim.DiskOperation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Objects;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** What is downloaded for consumers. */
class RemoteReadsTest {
    private final TieredReplica replica = new TieredReplica(CONFIG);

    private StoreHealth health() {
        return Objects.requireNonNull(replica.it.context().tier()).health();
    }

    private long fetchedBytes() {
        return health().fetchedBytes();
    }

    @Test
    void oneDownloadServesAllReadersAndTheNextSegmentsComeAhead() throws IOException {
        replica.lead(1);
        replica.write(100);
        replica.settle();
        for (int round = 0; round < 20; round++) {
            for (int reader = 0; reader < 5; reader++)
                replica.it.consumerFetches(reader, false);
            replica.it.passMs(20);
        }
        assertThat(fetchedBytes()).isEqualTo(5L * replica.remote().segments().getFirst().size());
    }

    @Test
    void manyReadersDoNotDisplaceEachOthersChunksBeforeTheyAreRead() throws IOException {
        int readers = 20;
        int recordsOfEach = 100;
        replica.lead(1);
        replica.write(readers * recordsOfEach);
        replica.it.passMs(100_000);
        replica.cacheBytes = 3L * readers * replica.remote().segments().getFirst().size();
        long[] offsets = LongStream.range(0, readers).map(each -> each * recordsOfEach).toArray();
        for (int round = 0; round < 1_000; round++, replica.it.passMs(20)) {
            for (int i = 0; i < readers; i++) {
                if (offsets[i] < (i + 1L) * recordsOfEach)
                    offsets[i] = replica.fetch(offsets[i], new ArrayList<>());
            }
        }
        assertThat(offsets[0]).isEqualTo(recordsOfEach);
        // Each reads ahead into what its neighbour has read long before.
        assertThat(fetchedBytes()).isBetween(onlyRemoteBytes(), onlyRemoteBytes() * 5 / 4);
    }

    @Test
    void aLaterReaderGetsItsRecordsFromTheLocalDiskWithoutTheStore() throws IOException {
        readOnceAndPause();
        replica.faulty.takeDown();
        assertThat(replica.offsetsFrom(0)).isEqualTo(range(0, 100));
        assertThat(fetchedBytes()).isEqualTo(onlyRemoteBytes());
    }

    @Test
    void aChunkThatTheLocalDiskCannotReadIsDownloadedAgain() throws IOException {
        readOnceAndPause();
        replica.it.disk.faults().failNext(DiskOperation.READ, TieredReplica.CACHE);
        assertThat(replica.offsetsFrom(0)).isEqualTo(range(0, 100));
        assertThat(fetchedBytes())
                .isEqualTo(onlyRemoteBytes() + replica.remote().segments().getFirst().size());
        assertThat(health().failures()).as("failures of the store").isZero();
    }

    private void readOnceAndPause() {
        replica.lead(1);
        replica.write(100);
        replica.settle();
        replica.offsetsFrom(0);
        replica.it.passMs(3 * ChunkCache.IDLE_MS);
    }

    private long onlyRemoteBytes() throws IOException {
        return replica.remote().between(0, replica.it.log.logStartOffset()).stream()
                .mapToLong(RemoteSegment::size).sum();
    }

    @Test
    void aSegmentOfSeveralChunksIsReadThroughASmallerCache() throws IOException {
        replica.reconfigure(CONFIG.with(new Rolling(10 << 20, Long.MAX_VALUE, 0, 10 << 20, 4_096)));
        replica.lead(1);
        for (int i = 0; i < 25; i++)
            replica.it.produce(1, Batches.of(replica.nowMs() + i, new byte[500_000]));
        replica.settle();
        assertThat(replica.it.log.logStartOffset()).isEqualTo(20);
        assertThat(replica.offsetsFrom(0)).isEqualTo(range(0, 25));
        assertThat(fetchedBytes()).isEqualTo(replica.remote().sizeInBytes());
        assertThat(replica.offsetsFrom(17)).isEqualTo(range(17, 25));
    }
}
