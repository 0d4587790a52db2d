package io.tidemark.testing.model.broker;

import io.tidemark.replication.log.Batches;
import io.tidemark.sim.SimulatedClock;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * A batch of one record in a log.
 *
 * @param value the letter that was written; each is written once
 */
public record StoredValue(char value, int leaderEpoch) {
    static final int BYTES = batchOf('a').remaining();

    private static final int EPOCH_POSITION = 12;
    /** Only the number of headers follows the value. */
    private static final int VALUE_POSITION = BYTES - 2;

    /** Returns a producer's batch. */
    static ByteBuffer batchOf(char value) {
        return Batches.of(SimulatedClock.START_WALL_MS, new byte[] {(byte) value});
    }

    static List<StoredValue> decode(ByteBuffer batches) {
        List<StoredValue> values = new ArrayList<>();
        for (int at = 0; at < batches.limit(); at += BYTES)
            values.add(new StoredValue((char) batches.get(at + VALUE_POSITION),
                    batches.getInt(at + EPOCH_POSITION)));
        return List.copyOf(values);
    }

    @Override
    public String toString() {
        return "" + value + leaderEpoch;
    }
}
