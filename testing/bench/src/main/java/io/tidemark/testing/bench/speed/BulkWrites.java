package io.tidemark.testing.bench.speed;

import io.tidemark.testing.bench.ClusterComparison;
import io.tidemark.testing.bench.host.SystemSync;
import io.tidemark.testing.bench.load.LoadReport;
import io.tidemark.testing.bench.load.LoadTopic;
import io.tidemark.testing.bench.load.ProduceLoad;
import io.tidemark.testing.bench.log.FullPageCache;
import io.tidemark.testing.cluster.ServerCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Turns in which the load generator writes full batches to a new topic as fast as a cluster accepts them. */
final class BulkWrites implements AutoCloseable {
    /** The size of a turn, in 10^6 bytes of record values. */
    static final int MEGABYTES = Integer.getInteger("megabytes", 400);

    /** A multiple of 3 nodes and of 4 shards. */
    static final int PARTITIONS = Integer.getInteger("partitions", 12);
    static final int PRODUCERS = Integer.getInteger("producers", 4);
    static final int BATCH_BYTES = Integer.getInteger("batch.bytes", ProduceLoad.DEFAULT_BATCH_BYTES);
    static final int WARM_UP_ROUNDS = Integer.getInteger("warm.rounds", 4);

    /**
     * A size of records.
     *
     * @param name its part of the keys of figures
     */
    record RecordSize(String name, int bytes) {
        static final RecordSize SMALL = new RecordSize("100b", 100);
        static final RecordSize LARGE = new RecordSize("1k", 1_024);
        static final List<RecordSize> ALL = List.of(SMALL, LARGE);
    }

    private final Path directory;
    private final FullPageCache pageCache;

    BulkWrites(Path directory) throws IOException {
        this.directory = directory;
        pageCache = new FullPageCache(directory);
    }

    /** Writes until the nodes have compiled their code for both sizes. */
    void warmUp(ClusterComparison clusters) throws Exception {
        for (int round = 0; round < WARM_UP_ROUNDS; round++) {
            for (RecordSize size : RecordSize.ALL)
                clusters.warmUp(cluster -> write(cluster, size));
        }
    }

    LoadReport write(ServerCluster cluster, RecordSize size) throws Exception {
        try (LoadTopic topic = LoadTopic.create(cluster, PARTITIONS, Map.of())) {
            settle();
            return topic.produce(load(size, PRODUCERS));
        }
    }

    /** Returns the load of one turn. */
    static ProduceLoad load(RecordSize size, int producers) {
        return ProduceLoad.batches(size.bytes(), BATCH_BYTES, producers).upToMegabytes(MEGABYTES);
    }

    /** Writes what earlier turns have left in dirty pages, and fills the page cache. */
    void settle() throws IOException, InterruptedException {
        SystemSync.sync(directory);
        pageCache.fill();
    }

    @Override
    public void close() throws IOException {
        pageCache.close();
    }
}
