package io.tidemark.testing.bench.speed;

import io.tidemark.testing.bench.ClusterComparison;
import io.tidemark.testing.bench.Clusters;
import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.LatencyProbe;
import io.tidemark.testing.bench.Part;
import io.tidemark.testing.bench.ProcessCost;
import io.tidemark.testing.bench.load.LoadTopic;
import io.tidemark.testing.bench.load.ProduceLoad;
import io.tidemark.testing.cluster.ChosenServers;
import io.tidemark.testing.cluster.CreatedTopics;
import io.tidemark.testing.cluster.ServerCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Measures the nodes' CPU time for each record, and the latency, while Kafka's producer sends single records at a
 * steady rate and Kafka's consumer reads them: in the first minute after a start, and warm. The client's JVM is warm.
 */
public final class SingleRecordsPart implements Part {
    private static final int FIRST_S = Integer.getInteger("first.seconds", 60);
    private static final int TURN_S = Integer.getInteger("seconds", 5);
    private static final int WARM_UP_S = Integer.getInteger("warm.seconds", 10);
    private static final int RECORDS_PER_S = Integer.getInteger("records.per.s", 1_000);
    private static final int RECORD_BYTES = 100;
    private static final int PARTITIONS = 6;
    private static final String TOPIC = "single";

    private record Turn(double cpuUs, LatencyProbe.Latencies latencies) {}

    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        new FreshClusters(directory).ofTidemark(cluster -> firstTurn(cluster, TURN_S));
        try (ServerCluster kafka = Clusters.kafka(directory, 3, LoadTopic.QUICK_DELETION);
                ServerCluster tidemark = ChosenServers.create(directory.resolve("tidemark"), 3,
                        LoadTopic.QUICK_DELETION)) {
            kafka.startAll();
            Turn ofKafka = firstTurn(kafka, FIRST_S);
            tidemark.startAll();
            put(figures, "single_first",
                    List.of(new ClusterComparison.Pair<>(firstTurn(tidemark, FIRST_S), ofKafka)));
            warmUp(kafka);
            warmUp(tidemark);
            put(figures, "single_warm", ClusterComparison.inTurns(ClusterComparison.ROUNDS,
                    () -> turn(tidemark, TURN_S), () -> turn(kafka, TURN_S)));
        }
    }

    private static Turn firstTurn(ServerCluster cluster, int seconds) throws Exception {
        CreatedTopics.create(cluster.bootstrapServers(), List.of(TOPIC), PARTITIONS, cluster.size());
        return turn(cluster, seconds);
    }

    private static Turn turn(ServerCluster cluster, int seconds) throws Exception {
        int records = seconds * RECORDS_PER_S;
        double before = ProcessCost.of(cluster).cpuS();
        LatencyProbe.Latencies latencies = LatencyProbe.measure(cluster.bootstrapServers(), TOPIC, records,
                Duration.ofSeconds(1).dividedBy(RECORDS_PER_S));
        return new Turn((ProcessCost.of(cluster).cpuS() - before) * 1e6 / records, latencies);
    }

    /** Runs the same paths at the highest rate, and then at the measured one while the compilers catch up. */
    private static void warmUp(ServerCluster cluster) throws Exception {
        try (LoadTopic topic = LoadTopic.create(cluster, PARTITIONS, Map.of())) {
            topic.tail(1, ProduceLoad.singleRecords(RECORD_BYTES, PARTITIONS).upToSeconds(WARM_UP_S));
        }
        turn(cluster, TURN_S);
    }

    private static void put(Figures figures, String name, List<ClusterComparison.Pair<Turn>> rounds) {
        figures.put(name + "_cpu_us", rounds, Turn::cpuUs);
        figures.put(name + "_ack_p50_ms", rounds, turn -> turn.latencies.ackP50Ms());
        figures.put(name + "_ack_p99_ms", rounds, turn -> turn.latencies.ackP99Ms());
        figures.put(name + "_end_to_end_p99_ms", rounds, turn -> turn.latencies.endToEndP99Ms());
    }
}
