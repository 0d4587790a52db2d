package io.tidemark.testing.model.broker;

import io.tidemark.controller.call.LogEndReport;
import io.tidemark.controller.call.SyncedReplicas;
import io.tidemark.replication.request.FetchPosition;
import io.tidemark.replication.request.PartitionFetch;
import io.tidemark.testing.model.controller.MetadataSnapshot;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.AlterPartitionRequestData;
import org.jspecify.annotations.Nullable;

/**
 * All that decides how a broker reacts. Two brokers with equal views count as being in the same state, which
 * {@link BrokerLearner} keeps checking.
 *
 * @param image the newest one that the process has; null before the first
 * @param storage how far its records have got towards the disk
 * @param proposal the request to the controller that has no outcome yet
 * @param question the request about writes in doubt that has no response yet
 * @param report what its next heartbeat says about its log
 * @param internals what matters only for the comparison
 */
public record BrokerView(int id, ProcessView process, @Nullable MetadataSnapshot image, ReplicaView replica,
        StorageView storage, List<UnansweredWrite> writes, @Nullable AlterPartitionRequestData proposal,
        @Nullable DoubtQuestion question,
        LogEndReport report, String internals) {
    public static final long UNREGISTERED = -1;

    /**
     * The running process of a broker.
     *
     * @param epoch the broker epoch, or {@link #UNREGISTERED}
     * @param previousEpoch what its registration will claim to continue
     * @param synced the replicas that it will claim to have kept through a power failure
     * @param hasLostPower whether the machine has, since the broker's last registration
     */
    public record ProcessView(long epoch, long previousEpoch, SyncedReplicas synced, boolean hasLostPower) {}

    /**
     * The broker's replica of the partition.
     *
     * @param log the records that the process has written
     * @param followers what it knows of each by broker id; null unless it leads
     * @param position its next fetch; null unless it follows a leader, and all of its log counts as replicated
     * @param progress what a pipelined fetch reports instead while it syncs; null until the leader has answered a fetch
     */
    public record ReplicaView(List<StoredValue> log, int highWatermark,
            @Nullable Map<Integer, KnownPosition> followers, @Nullable FetchPosition position,
            @Nullable FetchPosition progress) {}

    /**
     * The stages between a replica's memory and its disk.
     *
     * @param staged the records after the log, which are only in memory
     * @param isInTurn whether the shard has yet to end a turn
     * @param durableOffset a power failure loses nothing below it. The search tracks it, since a process may be wrong
     *     about it, and forgets it in a crash
     * @param isMarked whether a power failure leaves the marker of a synced log
     * @param sync the flush whose completion the shard has yet to receive
     */
    public record StorageView(List<StoredValue> staged, boolean isInTurn, int durableOffset, boolean isMarked,
            @Nullable RunningSync sync) {
        @Override
        public String toString() {
            return (staged.isEmpty() ? "" : ", staged " + staged)
                    + (durableOffset == 0 ? "" : ", durable offset " + durableOffset)
                    + (isMarked ? ", marked" : "")
                    + (sync == null ? "" : ", syncs up to " + sync.upTo());
        }
    }

    /** A flush of the records below an offset. */
    public record RunningSync(int upTo, boolean isOnDisk) {}

    /** The last fetch of a follower that its leader has accepted. */
    public record KnownPosition(long brokerEpoch, long offset) {}

    public record UnansweredWrite(StoredValue stored, int offset) {}

    public record DoubtQuestion(int successor, PartitionFetch fetch) {}

    public boolean isRegistered() {
        return process.epoch() != UNREGISTERED;
    }

    public boolean isLeader() {
        return replica.followers() != null;
    }

    public List<StoredValue> log() {
        return replica.log();
    }

    /** Returns the position that a fetch would report now, or null if it cannot fetch. */
    public @Nullable FetchPosition reportedPosition() {
        return replica.position() != null ? replica.position() : replica.progress();
    }

    /** Returns the records that no power failure can take. */
    public List<StoredValue> durableLog() {
        return log().subList(0, storage.durableOffset());
    }

    /** Returns the offset that the next record gets. */
    public int nextOffset() {
        return log().size() + storage.staged().size();
    }

    @Override
    public String toString() {
        FetchPosition position = reportedPosition();
        String role = !isRegistered() ? "not registered"
                : isLeader() ? "leads" : position != null ? "follows " + position.leader() : "waits";
        return "broker %d: %s, log %s%s, high watermark %d%s".formatted(id, role, log(), storage,
                replica.highWatermark(),
                proposal == null ? "" : ", proposes " + proposedIsr(proposal));
    }

    private static List<Integer> proposedIsr(AlterPartitionRequestData request) {
        return request.topics().getFirst().partitions().getFirst().newIsrWithEpochs().stream()
                .map(AlterPartitionRequestData.BrokerState::brokerId).toList();
    }
}
