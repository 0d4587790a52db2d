package io.tidemark.broker.share;

import java.util.List;

/**
 * The stored state of a share partition.
 *
 * @param stateEpoch changes when the state is reinitialized, such as by a reset of the offsets; writes with another
 *     one are refused
 * @param startOffset the first record that may still be delivered; {@link #UNDECIDED} until the group has begun to read
 * @param batches the states from that offset on, in order; offsets in none of them were never delivered
 * @param writerEpoch the leader epoch of the last write, so the offsets are those of that leader's log;
 *     {@link #NO_WRITER} if none has written since the initialization, or if that is unknown
 * @param redriveStep the number of the last step in which a redrive has made records available again, or
 *     {@link #NO_REDRIVE}; it lets a leader recognize a repeated step
 */
public record ShareState(int stateEpoch, long startOffset, List<StateBatch> batches, int writerEpoch,
        int redriveStep) {
    public static final long UNDECIDED = -1;
    public static final int NO_WRITER = -1;
    public static final int NO_REDRIVE = -1;

    public ShareState {
        batches = List.copyOf(batches);
    }

    public ShareState(int stateEpoch, long startOffset, List<StateBatch> batches) {
        this(stateEpoch, startOffset, batches, NO_WRITER, NO_REDRIVE);
    }
}
