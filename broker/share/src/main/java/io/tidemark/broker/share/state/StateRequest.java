package io.tidemark.broker.share.state;

import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.ShareStateStore.ReadResult;
import io.tidemark.broker.share.ShareStateStore.SummaryResult;
import io.tidemark.broker.share.StateUpdate;
import io.tidemark.broker.share.state.StateView.StateDecision;
import org.apache.kafka.common.protocol.Errors;

/**
 * A request to the coordinator of a share partition.
 *
 * @param <T> the result
 */
public sealed interface StateRequest<T> {
    SharePartitionId partition();

    /** Returns the result with an error. */
    T failed(Errors error);

    /** Decides by the newest state what to append, and what the result is once that is committed. */
    StateDecision<T> decide(StateView view);

    /** A request whose only result is an error, or NONE. */
    sealed interface Change extends StateRequest<Errors> {
        @Override
        default Errors failed(Errors error) {
            return error;
        }
    }

    /**
     * Begins the state of a share partition, or replaces it. A request with the current state epoch is a repetition: once
     * a leader has read the state, it has no effect.
     *
     * @param startOffset -1 if it is not decided yet
     * @param groupEpoch see {@link GroupLeadership}
     */
    record Initialize(SharePartitionId partition, int stateEpoch, long startOffset,
            int groupEpoch) implements Change {
        @Override
        public StateDecision<Errors> decide(StateView view) {
            Errors refused = view.check(groupEpoch);
            if (refused != Errors.NONE)
                return view.answer(refused);
            ShareSnapshot known = view.newest();
            if (known != null && stateEpoch < known.stateEpoch())
                return view.answer(Errors.FENCED_STATE_EPOCH);
            if (known != null && stateEpoch == known.stateEpoch()
                    && (view.isChanged() || startOffset == known.startOffset()))
                return view.confirm(Errors.NONE);
            return view.isMissing() ? view.answer(Errors.UNKNOWN_TOPIC_OR_PARTITION)
                    : view.begin(stateEpoch, startOffset, Errors.NONE);
        }
    }

    /**
     * Reads the state for a leader, and fences earlier ones. Appends a record in any case, since only its commit shows that
     * no other coordinator has a newer state.
     */
    record Read(SharePartitionId partition, int leaderEpoch) implements StateRequest<ReadResult> {
        @Override
        public ReadResult failed(Errors error) {
            return new ReadResult.Failed(error);
        }

        @Override
        public StateDecision<ReadResult> decide(StateView view) {
            ShareSnapshot known = view.newest();
            if (known == null)
                return view.confirmThatThereIsNone(failed(Errors.INVALID_REQUEST));
            return leaderEpoch < known.leaderEpoch() ? view.answer(failed(Errors.FENCED_LEADER_EPOCH))
                    : view.change(StateView.noChange(leaderEpoch),
                            new ReadResult.Found(known.toShareState()));
        }
    }

    /** Changes the state. */
    record Write(SharePartitionId partition, StateUpdate update) implements Change {
        @Override
        public StateDecision<Errors> decide(StateView view) {
            ShareSnapshot known = view.newest();
            if (known == null)
                return view.confirmThatThereIsNone(Errors.INVALID_REQUEST);
            if (update.leaderEpoch() < known.leaderEpoch())
                return view.answer(Errors.FENCED_LEADER_EPOCH);
            if (update.stateEpoch() != known.stateEpoch())
                return view.answer(Errors.FENCED_STATE_EPOCH);
            return view.hasRoomFor(update) ? view.change(update, Errors.NONE)
                    : view.answer(Errors.INVALID_REQUEST);
        }
    }

    /** Reads the state in short. Without a state, the result is that of one in which nothing is decided. */
    record Summarize(SharePartitionId partition) implements StateRequest<SummaryResult> {
        private static final SummaryResult NONE = new SummaryResult.Summary(0, 0, -1, -1);

        @Override
        public SummaryResult failed(Errors error) {
            return new SummaryResult.Failed(error);
        }

        @Override
        public StateDecision<SummaryResult> decide(StateView view) {
            ShareSnapshot known = view.committed();
            return view.answer(known == null ? NONE
                    : new SummaryResult.Summary(known.stateEpoch(), known.leaderEpoch(), known.startOffset(),
                            known.deliveryCompleteCount()));
        }
    }

    /**
     * Deletes the state.
     *
     * @param groupEpoch see {@link GroupLeadership}
     */
    record Delete(SharePartitionId partition, int groupEpoch) implements Change {
        @Override
        public StateDecision<Errors> decide(StateView view) {
            Errors refused = view.check(groupEpoch);
            if (refused != Errors.NONE)
                return view.answer(refused);
            return view.newest() == null && view.isMissing() ? view.answer(Errors.UNKNOWN_TOPIC_OR_PARTITION)
                    : view.delete(Errors.NONE);
        }
    }
}
