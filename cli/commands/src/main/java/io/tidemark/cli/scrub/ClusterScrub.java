package io.tidemark.cli.scrub;

import io.tidemark.common.admin.cluster.NodeStatusResult;
import io.tidemark.common.admin.text.ConsoleText;
import io.tidemark.common.admin.text.DataSize;
import io.tidemark.common.status.DamagedReplica;
import io.tidemark.common.status.ScrubPart;
import io.tidemark.common.status.ScrubStatus;
import io.tidemark.common.status.StatusParts;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** The progress of a scrub on all chosen nodes, from their answers. */
final class ClusterScrub {
    /** How long a node may be silent, in milliseconds: it may be restarted meanwhile, and then begins again. */
    static final long PATIENCE_MS = 10_000;

    /**
     * How long to wait after the end for repairs that are tried again, in milliseconds: another replica may have been
     * out of reach for a moment.
     */
    static final long SETTLE_MS = 5_000;

    private final Map<Integer, NodeScrub> nodes = new TreeMap<>();
    private final Map<Integer, Long> answeredMs = new TreeMap<>();
    private long lastProgressMs;

    ClusterScrub(Collection<Integer> brokerIds, long nowMs) {
        for (int id : brokerIds) {
            nodes.put(id, NodeScrub.unknown(id));
            answeredMs.put(id, nowMs);
        }
        lastProgressMs = nowMs;
    }

    List<NodeScrub> nodes() {
        return List.copyOf(nodes.values());
    }

    /** Records the result of a request to a node. */
    void update(int brokerId, NodeStatusResult result, long nowMs) {
        NodeScrub before = nodes.getOrDefault(brokerId, NodeScrub.unknown(brokerId));
        NodeScrub after = switch (result) {
            case NodeStatusResult.Answered answered -> answered(before, answered.parts());
            case NodeStatusResult.NotSupported _ ->
                before.failed("it cannot scrub its logs: it is Apache Kafka");
            case NodeStatusResult.NotAnswered silent ->
                nowMs - answeredMs.getOrDefault(brokerId, nowMs) < PATIENCE_MS ? before
                        : before.failed(ConsoleText.sanitize(silent.detail()));
        };
        if (result instanceof NodeStatusResult.Answered)
            answeredMs.put(brokerId, nowMs);
        if (!before.isOver())
            lastProgressMs = nowMs;
        nodes.put(brokerId, after);
    }

    private static NodeScrub answered(NodeScrub before, StatusParts parts) {
        ScrubPart response = parts.get(ScrubPart.class);
        if (response.getScrub().getRefused())
            return before.failed("too many scrubs run there already; try again later");
        return new NodeScrub(before.brokerId(), response.getScrub(), response.getDamagedReplicasList(),
                response.getDamagedReplicaCount(), null);
    }

    /** Returns the brokers to ask again. */
    List<Integer> toAsk() {
        return nodes.values().stream().filter(each -> each.problem() == null && (!isOver() || hasDamage()))
                .map(NodeScrub::brokerId).toList();
    }

    private boolean isOver() {
        return nodes.values().stream().allMatch(NodeScrub::isOver);
    }

    /** Returns whether nothing more is to be expected. */
    boolean isSettled(long nowMs) {
        return isOver() && (!hasDamage() || nowMs - lastProgressMs >= SETTLE_MS);
    }

    /** Whether a node has damage that is not repaired. */
    boolean hasDamage() {
        return nodes.values().stream().anyMatch(each -> each.damagedCount() > 0);
    }

    /** Whether all nodes have read everything. */
    boolean isComplete() {
        return nodes.values().stream().allMatch(each -> each.problem() == null && each.isDone());
    }

    /** Returns the sum of a number over all nodes. */
    long sum(ToLongFunction<ScrubStatus> number) {
        long sum = 0;
        for (NodeScrub each : nodes.values()) {
            ScrubStatus status = each.status();
            sum += status == null ? 0 : number.applyAsLong(status);
        }
        return sum;
    }

    /** Describes the state in one line. */
    String progress() {
        return "%s of %s read, %s; %s found, %s repaired".formatted(
                ConsoleText.number(sum(ScrubStatus::getLogsRead)),
                ConsoleText.count(sum(ScrubStatus::getLogs), "log"),
                DataSize.format(sum(ScrubStatus::getBytesRead)),
                ConsoleText.count(sum(ScrubStatus::getFound), "damaged place"),
                ConsoleText.number(sum(ScrubStatus::getHealed)));
    }

    /**
     * What is known of one node's scrub. Immutable.
     *
     * @param status its last answer; null before the first one
     * @param damaged its replicas with damage that is not repaired, up to a limit
     * @param damagedCount how many there are in all
     * @param problem why the node does not scrub, as a sentence about it; null if it does
     */
    record NodeScrub(int brokerId, @Nullable ScrubStatus status, List<DamagedReplica> damaged,
            int damagedCount,
            @Nullable String problem) {
        static NodeScrub unknown(int brokerId) {
            return new NodeScrub(brokerId, null, List.of(), 0, null);
        }

        NodeScrub failed(String newProblem) {
            return new NodeScrub(brokerId, status, damaged, damagedCount, newProblem);
        }

        /** Whether it has read everything. */
        boolean isDone() {
            return status != null && status.getDone();
        }

        /** Whether nothing more is expected from the node. */
        boolean isOver() {
            return problem != null || isDone();
        }
    }
}
