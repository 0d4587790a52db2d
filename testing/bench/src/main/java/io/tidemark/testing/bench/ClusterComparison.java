package io.tidemark.testing.bench;

import io.tidemark.testing.cluster.ChosenServers;
import io.tidemark.testing.cluster.ServerCluster;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * Runs three Tidemark nodes and three of Apache Kafka side by side and measures them in turns, so that other load on
 * the machine affects both. Each measurement is made {@code -Drounds=N} times (default 3), and the cluster that is
 * measured first alternates from round to round. With {@code -Dservers=kafka} both clusters are Kafka's, which shows by
 * how much a ratio differs from 1 by chance.
 */
public final class ClusterComparison implements AutoCloseable {
    public static final int ROUNDS = Integer.getInteger("rounds", 3);

    /** A measurement that works with either cluster. */
    public interface Measurement<T> {
        T of(ServerCluster cluster) throws Exception;
    }

    /**
     * The measurements of both clusters in one round.
     *
     * @param subject the result of Tidemark
     * @param baseline the result of what it is compared with, usually Apache Kafka
     */
    public record Pair<T>(T subject, T baseline) {}

    private final ServerCluster subject;
    private final ServerCluster baseline;

    private ClusterComparison(ServerCluster subject, ServerCluster baseline) {
        this.subject = subject;
        this.baseline = baseline;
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
    static ClusterComparison start(Path directory, String settings, boolean subjectFirst) throws Exception {
        return start(ChosenServers.create(directory.resolve("tidemark"), 3, settings),
                Clusters.kafka(directory, 3, settings), subjectFirst);
    }

    /** As {@link #start(Path, String, boolean)}, with any two clusters that are formatted. */
    public static ClusterComparison start(ServerCluster subject, ServerCluster baseline, boolean subjectFirst)
            throws Exception {
        ClusterComparison clusterComparison = new ClusterComparison(subject, baseline);
        try {
            (subjectFirst ? clusterComparison.subject : clusterComparison.baseline).startAll();
            (subjectFirst ? clusterComparison.baseline : clusterComparison.subject).startAll();
            return clusterComparison;
        } catch (Exception | AssertionError e) {
            clusterComparison.close();
            throw e;
        }
    }

    /** Runs a measurement with each cluster and discards the results. */
    public void warmUp(Measurement<?> measurement) throws Exception {
        measurement.of(baseline);
        measurement.of(subject);
    }

    public <T> List<Pair<T>> measure(Measurement<T> measurement) throws Exception {
        return measure(ROUNDS, measurement);
    }

    public <T> List<Pair<T>> measure(int rounds, Measurement<T> measurement) throws Exception {
        return inTurns(rounds, () -> measurement.of(subject), () -> measurement.of(baseline));
    }

    /** Runs two measurements in each round, and alternates the one that comes first. */
    public static <T> List<Pair<T>> inTurns(int rounds, Callable<T> subject, Callable<T> baseline)
            throws Exception {
        List<Pair<T>> pairs = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            if (round % 2 == 0) {
                T ofSubject = subject.call();
                pairs.add(new Pair<>(ofSubject, baseline.call()));
            } else {
                T ofBaseline = baseline.call();
                pairs.add(new Pair<>(subject.call(), ofBaseline));
            }
        }
        return pairs;
    }

    @Override
    public void close() {
        subject.close();
        baseline.close();
    }
}
