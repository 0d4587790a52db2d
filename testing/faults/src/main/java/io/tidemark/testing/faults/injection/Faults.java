package io.tidemark.testing.faults.injection;

import java.time.Duration;
import java.util.List;

/** The faults that a test chooses itself. Those that need {@link Equipment} name it. */
public final class Faults {
    private Faults() {}

    /** Kills nodes with SIGKILL; healing starts them again. */
    public static ClusterFault kill(Integer... nodes) {
        return new KilledNodes(List.of(nodes));
    }

    /** Shuts a node down with SIGTERM; healing starts it again. */
    public static ClusterFault stop(int node) {
        return new StoppedNode(node);
    }

    /** Suspends a node with SIGSTOP. */
    public static ClusterFault pause(int node) {
        return new PausedNode(node);
    }

    /** Cuts a node off from some others; clients still reach it. Needs {@link Equipment#PACKET_FILTER}. */
    public static ClusterFault cut(int node, Integer... others) {
        return NetworkCut.isolation(node, List.of(others));
    }

    /** Delays what a node receives. Needs {@link Equipment#PACKET_DELAY}. */
    public static ClusterFault delay(int node, Duration delay) {
        return new DelayedNetwork(node, Math.toIntExact(delay.toMillis()));
    }

    /** Drops some of what a node receives. Needs {@link Equipment#PACKET_LOSS}. */
    public static ClusterFault loss(int node, int percent) {
        return new LossyNetwork(node, percent);
    }

    /** Sets a node's wall clock forward, or back. Needs {@link Equipment#CLOCKS}. */
    public static ClusterFault clockJump(int node, Duration jump) {
        return new WrongClock(node, Math.toIntExact(jump.toSeconds()), 1);
    }

    /** Fills a node's disk. Needs {@link Equipment#DISKS}. */
    public static ClusterFault fullDisk(int node) {
        return new FullDisk(node);
    }

    /** Lets a node's disk fail. Needs {@link Equipment#DISKS}. */
    public static ClusterFault failedDisk(int node) {
        return new FailedDisk(node);
    }

    /** Blocks writes to the disks of nodes. Needs {@link Equipment#DISKS} and {@link Equipment#DISK_FREEZE}. */
    public static ClusterFault stalledDisks(Integer... nodes) {
        return new StalledDisks(List.of(nodes));
    }

    /** Lets the object store of the tiered workload fail. Needs {@link Equipment#STORE_SWITCH}. */
    public static ClusterFault failedStore() {
        return new FailedStore();
    }
}
