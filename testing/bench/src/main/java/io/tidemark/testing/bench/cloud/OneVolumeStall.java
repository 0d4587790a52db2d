package io.tidemark.testing.bench.cloud;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * The only volume of one node stalls.
 *
 * @param returnLimit how long the case waits for the preferred leaders afterwards
 */
record OneVolumeStall(boolean isOnActiveController, Duration duration,
        Duration returnLimit) implements CloudCase {
    @Override
    public String name() {
        return isOnActiveController ? "stall_controller" : "stall_other";
    }

    @Override
    public void run(CloudCluster cluster, CloudTrial trial) throws Exception {
        cluster.start();
        trial.startWriters();
        trial.begin();
        int active = cluster.activeController();
        int stalled = isOnActiveController ? active : CloudCluster.nodeAfter(active);
        // The stalled node's own metadata may still be that from before the stall.
        Callable<Boolean> isAsPreferred = () -> cluster
                .partitions(CloudCluster.nodeAfter(stalled), trial.liveTopics()).stream()
                .allMatch(each -> each.leaderId() == each.replicaNodes().getFirst()
                        && each.isrNodes().size() == CloudCluster.NODES);
        if (!isAsPreferred.call())
            trial.fail("leaders or ISRs had changed before the stall");
        cluster.stall(List.of(stalled), 0, duration);
        double thawedS = trial.secondsSinceBegin();
        boolean isBack = CloudCluster.holdsWithin(returnLimit, isAsPreferred);
        trial.put("preferred_s", trial.secondsSinceBegin() - thawedS);
        trial.put("timed_out", isBack ? 0 : 1);
        trial.end();
    }
}
