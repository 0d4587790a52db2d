package io.tidemark.cli.verify.report;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * When a partition could not be written to: a write was under way for a while, and none was acknowledged. Each bit
 * stands for {@link #CELL_MS} of the run.
 */
final class PartitionOutages {
    /** The precision of an outage, in milliseconds. */
    static final int CELL_MS = 100;

    /** Shorter times without an acknowledgement are normal where writes are few or slow. */
    static final double MIN_SECONDS = 0.5;

    private final BitSet waiting = new BitSet();
    private final BitSet acknowledged = new BitSet();

    /** An outage, in seconds since the run's beginning. */
    record Outage(double fromSeconds, double toSeconds) {
        double seconds() {
            return toSeconds - fromSeconds;
        }
    }

    /** Adds a write that was under way for longer than a healthy one, up to {@code toMs}, and not acknowledged. */
    void waited(long fromMs, long toMs) {
        waiting.set((int) (fromMs / CELL_MS), (int) (toMs / CELL_MS));
    }

    void acknowledged(long atMs) {
        acknowledged.set((int) (atMs / CELL_MS));
    }

    /** Returns the outages in their order. */
    List<Outage> all() {
        BitSet out = (BitSet) waiting.clone();
        out.andNot(acknowledged);
        List<Outage> found = new ArrayList<>();
        for (int from = out.nextSetBit(0); from >= 0; from = out.nextSetBit(out.nextClearBit(from)))
            found.add(new Outage(seconds(from), seconds(out.nextClearBit(from))));
        found.removeIf(each -> each.seconds() < MIN_SECONDS);
        return found;
    }

    private static double seconds(int cell) {
        return cell * CELL_MS / 1_000.0;
    }
}
