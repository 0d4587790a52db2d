package io.tidemark.testing.bench.speed;

import io.tidemark.testing.bench.ClusterComparison;
import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.Part;
import io.tidemark.testing.bench.load.LoadReport;
import io.tidemark.testing.bench.load.LoadTopic;
import io.tidemark.testing.bench.load.ProduceLoad;
import io.tidemark.testing.bench.speed.BulkWrites.RecordSize;
import io.tidemark.testing.cluster.ChosenServers;
import io.tidemark.testing.cluster.ServerCluster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.record.internal.CompressionType;

/** Measures how many cores one partition of compressed batches can use. A single node leaves them free for that. */
public final class HotPartitionPart implements Part {
    private static final RecordSize SIZE = RecordSize.LARGE;

    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        try (ServerCluster node = ChosenServers.create(directory, 1, LoadTopic.NODE_SETTINGS);
                BulkWrites writes = new BulkWrites(directory)) {
            node.startAll();
            for (CompressionType codec : List.of(CompressionType.GZIP, CompressionType.ZSTD)) {
                List<LoadReport> turns = warmTurns(node, writes, codec);
                String name = "hot_" + codec.name;
                figures.put(name + "_mb_per_s", Figures.median(turns, turn -> turn.mbPerS(SIZE.bytes())));
                figures.put(name + "_cpu_s_per_gb",
                        Figures.median(turns, turn -> turn.steadyCpuSPerGb(SIZE.bytes())));
                figures.put(name + "_cores",
                        Figures.median(turns, turn -> turn.steadyCpuUsEach() * turn.perS() / 1e6));
            }
        }
    }

    private static List<LoadReport> warmTurns(ServerCluster node, BulkWrites writes, CompressionType codec)
            throws Exception {
        ProduceLoad load = BulkWrites.load(SIZE, BulkWrites.PRODUCERS).compressedWith(codec);
        List<LoadReport> turns = new ArrayList<>();
        try (LoadTopic topic = LoadTopic.create(node, 1, Map.of())) {
            for (int round = 0; round < BulkWrites.WARM_UP_ROUNDS + ClusterComparison.ROUNDS; round++) {
                writes.settle();
                turns.add(topic.produce(load));
            }
        }
        return turns.subList(BulkWrites.WARM_UP_ROUNDS, turns.size());
    }
}
