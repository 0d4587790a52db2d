package io.tidemark.broker.sim.mirror;

import java.util.HashMap;
import java.util.Map;

/**
 * Every batch that a leader of either cluster has appended to one partition, with its predecessor there. So the batches
 * form a tree, which branches at elections and failovers, and a log with one history is a path in it.
 */
final class BatchLedger {
    /** The end of a batch, which identifies it. */
    record Position(int epoch, long end) {
        static Position of(LoggedBatch batch) {
            return new Position(batch.epoch(), batch.end());
        }
    }

    private record Node(LoggedBatch batch, Position parent) {}

    private final Map<Position, Node> nodes = new HashMap<>();

    void appended(LoggedBatch batch, int previousEpoch) {
        Node other = nodes.put(Position.of(batch),
                new Node(batch, new Position(previousEpoch, batch.base())));
        if (other != null)
            throw new AssertionError(batch + " was appended twice");
    }

    /** Fails unless a leader has appended these bytes, or, with compaction, a batch with more records. */
    void requireKnown(LoggedBatch batch, boolean isCompacted) {
        Node node = nodes.get(Position.of(batch));
        if (node == null ? !batch.isAbortOfPromotion()
                : !batch.equals(node.batch) && !(isCompacted && batch.isRestOf(node.batch)))
            throw new AssertionError(batch + " was not written to the mirrored topic");
    }

    /** Returns whether the history of a batch certainly lacks another one. */
    boolean excludes(Position last, Position other) {
        Position found = ancestor(last, other.end);
        return nodes.containsKey(found) && !found.equals(other);
    }

    /** Returns whether the history of a batch certainly has another one. */
    boolean includes(Position last, Position other) {
        return ancestor(last, other.end).equals(other);
    }

    /** Goes back to an offset, or to a batch whose leader had deleted its predecessor. */
    private Position ancestor(Position from, long end) {
        Position at = from;
        for (Node node = nodes.get(at); node != null && at.end > end; node = nodes.get(at))
            at = node.parent;
        return at;
    }
}
