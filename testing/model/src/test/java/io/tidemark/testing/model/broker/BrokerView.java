package io.tidemark.testing.model.broker;

import io.tidemark.controller.call.LogEndReport;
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
 * @param proposal the request to the controller that has no outcome yet
 * @param question the request about writes in doubt that has no response yet
 * @param report what its next heartbeat says about its log
 * @param internals what matters only for the comparison
 */
public record BrokerView(int id, ProcessView process, @Nullable MetadataSnapshot image, ReplicaView replica,
        List<UnansweredWrite> writes, @Nullable AlterPartitionRequestData proposal,
        @Nullable DoubtQuestion question,
        LogEndReport report, String internals) {
    public static final long UNREGISTERED = -1;

    /**
     * The running process of a broker.
     *
     * @param epoch the broker epoch, or {@link #UNREGISTERED}
     * @param previousEpoch what its registration will claim to continue
     * @param hasLostPower whether the machine has, since the broker's last registration
     */
    public record ProcessView(long epoch, long previousEpoch, boolean hasLostPower) {}

    /**
     * The broker's replica of the partition.
     *
     * @param flushedOffset a power failure loses nothing below it
     * @param followers what it knows of each by broker id; null unless it leads
     * @param position its next fetch; null unless it follows a leader
     */
    public record ReplicaView(List<StoredValue> log, int highWatermark, int flushedOffset,
            @Nullable Map<Integer, KnownPosition> followers, @Nullable FetchPosition position) {}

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

    @Override
    public String toString() {
        FetchPosition position = replica.position();
        String role = !isRegistered() ? "not registered"
                : isLeader() ? "leads" : position != null ? "follows " + position.leader() : "waits";
        return "broker %d: %s, log %s, high watermark %d%s".formatted(id, role, log(),
                replica.highWatermark(),
                proposal == null ? "" : ", proposes " + proposedIsr(proposal));
    }

    private static List<Integer> proposedIsr(AlterPartitionRequestData request) {
        return request.topics().getFirst().partitions().getFirst().newIsrWithEpochs().stream()
                .map(AlterPartitionRequestData.BrokerState::brokerId).toList();
    }
}
