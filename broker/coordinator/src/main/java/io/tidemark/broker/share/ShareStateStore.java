package io.tidemark.broker.share;

import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;

/**
 * Stores the states of share partitions with their coordinators, on this broker or another one. Each call is repeated
 * while its coordinator moves, up to a limit, and its callback is called once, on any thread. Thread-safe.
 *
 * <p>A write whose callback got an error may have been carried out nevertheless. But it never takes effect after a later
 * write of the same leader.
 */
public interface ShareStateStore {
    /** The result of {@link #read}. */
    sealed interface ReadResult {
        /** The state is known. */
        record Found(ShareState state) implements ReadResult {}

        /** There is none, or it cannot be read now. */
        record Failed(Errors error) implements ReadResult {}
    }

    /** The result of {@link #summarize}. */
    sealed interface SummaryResult {
        /**
         * The state in short.
         *
         * @param startOffset {@link ShareState#UNDECIDED} until the group has begun to read
         * @param deliveryCompleteCount how many records from that offset on will never be delivered again; -1 if unknown
         */
        record Summary(int stateEpoch, int leaderEpoch, long startOffset,
                int deliveryCompleteCount) implements SummaryResult {}

        /** It cannot be read now. */
        record Failed(Errors error) implements SummaryResult {}
    }

    /**
     * Begins the state of a share partition, or replaces it.
     *
     * @param stateEpoch greater than that of any earlier state
     * @param startOffset {@link ShareState#UNDECIDED} to leave it to {@code share.auto.offset.reset}
     */
    void initialize(SharePartitionId partition, int stateEpoch, long startOffset, Consumer<Errors> callback);

    /** Reads the state for a new leader, and from then on refuses the writes of earlier ones. */
    void read(SharePartitionId partition, int leaderEpoch, Consumer<ReadResult> callback);

    /** Writes a change. Its callback is called with NONE once no failure can undo it. */
    void write(SharePartitionId partition, StateUpdate update, Consumer<Errors> callback);

    /** Reads the state in short, for a description of the group. */
    void summarize(SharePartitionId partition, Consumer<SummaryResult> callback);

    /** Deletes the state; also succeeds if there is none. */
    void delete(SharePartitionId partition, Consumer<Errors> callback);
}
