package io.tidemark.broker.sim;

import io.tidemark.broker.sim.link.SimulatedLink;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.replication.partition.History;
import io.tidemark.replication.partition.Partition;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import org.apache.kafka.common.message.AlterPartitionRequestData;

/** A workload: the clients of a simulated cluster, with the responses that they have received. */
public interface Workload {
    /** Returns the topics to create. */
    List<String> topics();

    /** Returns whether operators may delete records of its topics. */
    default boolean losesRecords() {
        return true;
    }

    /** Returns whether its topics keep old segments in remote storage. */
    default boolean hasRemoteStorage() {
        return false;
    }

    /** Returns whether its topics are compacted. */
    default boolean isCompacted() {
        return false;
    }

    /** Returns settings of its topics that replace the usual ones. */
    default Map<String, String> settings(ClusterSeed seed) {
        return Map.of();
    }

    /** Returns settings that only one of its topics has, from its creation on. */
    default Map<String, String> ownSettings(String topic) {
        return Map.of();
    }

    /** Returns further lines of the brokers' configuration. If there are any, it also sets the sizes of fetches. */
    default List<String> nodeSettings() {
        return List.of();
    }

    /**
     * Returns whether the brokers have the product's timeouts, and all their ISR proposals are sent in time. Otherwise
     * timeouts are short, so that many faults fit into a few seconds.
     */
    default boolean hasDefaultTiming() {
        return false;
    }

    /** Returns how many bytes a second the disk of a broker writes back; 0 for a disk that always keeps up. */
    default long diskBytesPerSecond(int broker) {
        return 0;
    }

    /** Called when a follower's request has arrived at a leader, which handles it when {@code handle} runs. */
    default void onFollowerRequest(ClusterBroker.Incarnation leader, SimulatedLink.Request request,
            Runnable handle) {
        handle.run();
    }

    /** Called when a leader proposes changes of ISRs. */
    default void onProposal(ClusterBroker.Incarnation leader, AlterPartitionRequestData request) {}

    /** Checks further invariants of a replica, at all times. */
    default void check(ClusterWorld world, ClusterBroker broker, SimulatedPartition partition,
            Partition here) {}

    /** Called when a broker's process has been created, before anything runs in it. */
    default void onProcessCreated(ClusterBroker.Incarnation incarnation, Executor io) {}

    /** Called when a process has passed a change of the metadata to its replicas. */
    default void onDelta(ClusterBroker.Incarnation incarnation, ClusterDelta delta) {}

    /** Starts the clients, after the topics were created. */
    void begin(ClusterWorld world);

    /** Stops to send new requests. */
    void stop();

    /** Returns whether everything that was started before {@link #stop} has ended. */
    default boolean isIdle(ClusterWorld world) {
        return true;
    }

    /** Compares the responses with a partition's log, after all faults have ended. */
    void compare(SimulatedPartition partition, List<History.ObservedRecord> log);

    /** Compares the responses with the final state of the cluster. */
    default void checkFinalState(ClusterWorld world) {}
}
