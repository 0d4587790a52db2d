package io.tidemark.testing.bench;

import io.tidemark.testing.cluster.ChosenServers;
import io.tidemark.testing.cluster.ServerCluster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs three Tidemark nodes and three of Apache Kafka side by side and measures them in turns, so that other load on
 * the machine affects both. Each measurement is made {@code -Drounds=N} times (default 3), and the cluster that is
 * measured first alternates from round to round. With {@code -Dservers=kafka} both clusters are Kafka's, which shows by
 * how much a ratio differs from 1 by chance.
 */
public final class ClusterComparison implements AutoCloseable {
    private static final int ROUNDS = Integer.getInteger("rounds", 3);

    /** A measurement that works with either cluster. */
    public interface Measurement<T> {
        T of(ServerCluster cluster) throws Exception;
    }

    /**
     * The measurements of both clusters in one round.
     *
     * @param tidemark the result of Tidemark
     * @param kafka the result of Apache Kafka
     */
    public record Pair<T>(T tidemark, T kafka) {}

    private final ServerCluster tidemark;
    private final ServerCluster kafka;

    private ClusterComparison(ServerCluster tidemark, ServerCluster kafka) {
        this.tidemark = tidemark;
        this.kafka = kafka;
    }

    /** Starts both clusters, one after the other. */
    static ClusterComparison start(Path directory) throws Exception {
        return start(directory, "");
    }

    /** As {@link #start(Path)}, with additional lines for the properties file of every node. */
    public static ClusterComparison start(Path directory, String settings) throws Exception {
        return start(directory, settings, false);
    }

    /**
     * As {@link #start(Path, String)}, with a choice of the cluster that starts first. Of two equal clusters the second
     * one takes up to a sixth more processor time while idle.
     */
    static ClusterComparison start(Path directory, String settings, boolean tidemarkFirst) throws Exception {
        return start(ChosenServers.create(directory.resolve("tidemark"), 3, settings),
                Clusters.kafka(directory, 3, settings), tidemarkFirst);
    }

    /** As {@link #start(Path, String, boolean)}, with clusters that are formatted. */
    static ClusterComparison start(ServerCluster tidemark, ServerCluster kafka, boolean tidemarkFirst)
            throws Exception {
        ClusterComparison clusterComparison = new ClusterComparison(tidemark, kafka);
        try {
            (tidemarkFirst ? clusterComparison.tidemark : clusterComparison.kafka).startAll();
            (tidemarkFirst ? clusterComparison.kafka : clusterComparison.tidemark).startAll();
            return clusterComparison;
        } catch (Exception | AssertionError e) {
            clusterComparison.close();
            throw e;
        }
    }

    /** Runs a measurement with each cluster and discards the results. */
    public void warmUp(Measurement<?> measurement) throws Exception {
        measurement.of(kafka);
        measurement.of(tidemark);
    }

    public <T> List<Pair<T>> measure(Measurement<T> measurement) throws Exception {
        return measure(ROUNDS, measurement);
    }

    <T> List<Pair<T>> measure(int rounds, Measurement<T> measurement) throws Exception {
        List<Pair<T>> pairs = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            if (round % 2 == 0) {
                T ofTidemark = measurement.of(tidemark);
                pairs.add(new Pair<>(ofTidemark, measurement.of(kafka)));
            } else {
                T ofKafka = measurement.of(kafka);
                pairs.add(new Pair<>(measurement.of(tidemark), ofKafka));
            }
        }
        return pairs;
    }

    @Override
    public void close() {
        tidemark.close();
        kafka.close();
    }
}
