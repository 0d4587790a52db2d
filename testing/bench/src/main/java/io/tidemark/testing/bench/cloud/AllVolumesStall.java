package io.tidemark.testing.bench.cloud;

import java.time.Duration;

/** The volumes of all nodes stall at the same time, so no other leader would do better. */
record AllVolumesStall(Duration duration) implements CloudCase {
    @Override
    public String name() {
        return "stall_all_" + duration.toSeconds() + "s";
    }

    @Override
    public void run(CloudCluster cluster, CloudTrial trial) throws Exception {
        cluster.start();
        trial.startWriters();
        trial.begin();
        cluster.stall(cluster.servers().nodes(), 0, duration);
        trial.end();
    }
}
