package io.tidemark.testing.bench.cloud;

/** One load or fault on a cluster of either product. */
interface CloudCase {
    /** The start of its figures' keys. */
    String name();

    /** Runs on a cluster whose nodes may not have started yet, and calls {@link CloudTrial#begin} and its {@code end}. */
    void run(CloudCluster cluster, CloudTrial trial) throws Exception;
}
