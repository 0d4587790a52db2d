package io.tidemark.controller.model;

import io.tidemark.controller.model.WorkMeter.Effort;
import io.tidemark.controller.model.WorkMeter.Purpose;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What an event has cost, from its beginning until the cluster was at rest.
 *
 * @param affected the number of affected partitions
 * @param work that of the active controller
 * @param brokers the number of brokers at the end
 * @param partitions the number of all partitions
 * @param leadersMs the simulated time for which any broker knew a dead leader
 * @param restMs the simulated time of the event
 */
record EventCost(long affected, WorkMeter.Account work, Totals totals, int brokers, int partitions,
        long controllerConnections, int replicationConnections, long leadersMs, long restMs) {
    /**
     * The counters of a cluster.
     *
     * @param replayCalls what one broker spends on replaying the log
     * @param pulledBytes of all brokers
     * @param requests of all brokers
     * @param starts of all brokers
     */
    record Totals(long logBytes, long replayCalls, long pulledBytes, long requests, long starts) {
        static Totals of(ScaleCluster cluster) {
            return new Totals(cluster.replay.bytes(), cluster.replay.calls(),
                    cluster.brokers.stream().mapToLong(ScaleBroker::pulledBytes).sum(),
                    cluster.brokers.stream().mapToLong(ScaleBroker::requests).sum(),
                    cluster.brokers.stream().mapToLong(ScaleBroker::starts).sum());
        }

        Totals since(Totals earlier) {
            return new Totals(logBytes - earlier.logBytes, replayCalls - earlier.replayCalls,
                    pulledBytes - earlier.pulledBytes, requests - earlier.requests, starts - earlier.starts);
        }
    }

    /** Lets an event happen, and checks the cluster afterwards. */
    static EventCost measure(ScaleEvent event, ScaleCluster cluster, int rolled) {
        Totals before = Totals.of(cluster);
        WorkMeter.Account work = cluster.meter.openAccount();
        long begunMs = cluster.nowMs();
        long affected = event.begin(cluster, rolled);
        long leadersMs = 0;
        if (!cluster.brokers.stream().allMatch(ScaleBroker::isUp)) {
            cluster.awaitLeaders();
            leadersMs = cluster.nowMs() - begunMs;
        }
        cluster.awaitRest();
        cluster.requireConsistent();
        Totals totals = Totals.of(cluster).since(before);
        return new EventCost(affected, work, totals, cluster.brokers.size(),
                cluster.replay.image().topics().partitionCount(), cluster.controllerConnections(),
                cluster.replicationConnections(), leadersMs, cluster.nowMs() - begunMs);
    }

    /**
     * Returns the work of the active controller that does not go into informing brokers. After a failover the quorum
     * only waits for the former controller, which replays the whole log here for lack of a snapshot.
     */
    Effort deciding(ScaleEvent event) {
        if (event == ScaleEvent.CONTROLLER_FAILOVER)
            return work.of(Purpose.DECIDING);
        return work.of(Purpose.DECIDING, Purpose.COMMITTING, Purpose.BALANCING);
    }

    /** Returns the partitions of all snapshots that starting brokers have loaded. */
    long snapshotPartitions() {
        return totals.starts * partitions;
    }

    /** Returns the figures as text. */
    String describe() {
        return String.format(Locale.ROOT,
                """
                        %d affected, %d kB of log, leaders after %d ms, at rest after %d ms; longest step: %d calls, %.0f ms of CPU
                            a broker: %d kB pulled, %d requests, %d connections to controllers and %d for replication
                            calls (ns of CPU) for each affected: %s""",
                affected, totals.logBytes / 1000, leadersMs, restMs, work.longestStep().calls(),
                work.longestStep().cpuNanos() / 1e6, totals.pulledBytes / brokers / 1000,
                totals.requests / brokers,
                controllerConnections, replicationConnections,
                Stream.of(Purpose.values()).map(this::describe).collect(Collectors.joining(", ")));
    }

    private String describe(Purpose purpose) {
        return "%s %d (%d)".formatted(purpose.name().toLowerCase(Locale.ROOT),
                work.of(purpose).calls() / affected,
                work.of(purpose).cpuNanos() / affected);
    }
}
