package io.tidemark.broker.share.state;

import io.tidemark.broker.coordinator.AppendErrors;
import io.tidemark.broker.coordinator.CoordinatorStep;
import io.tidemark.broker.coordinator.StateMachine;
import io.tidemark.broker.share.SharePartitionId;
import io.tidemark.broker.share.state.StateView.StateDecision;
import io.tidemark.common.budget.MemoryBudget;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;

/** The state machine of one partition of {@code __share_group_state}. */
final class ShareStateMachine implements StateMachine<ShareStates, ShareRecord> {
    /** A state with more batches is appended alone: if it is too large, only its own request fails. */
    private static final int MANY_BATCHES = 1_000;

    private final ShareCoordinatorSettings settings;
    private final int leaderEpoch;
    private final StateMetadata metadata;
    private final MemoryBudget budget;
    private final StateLogPruning pruning;

    ShareStateMachine(ShareCoordinatorSettings settings, int leaderEpoch,
            StateMetadata metadata, MemoryBudget budget) {
        this.settings = settings;
        this.leaderEpoch = leaderEpoch;
        this.metadata = metadata;
        this.budget = budget;
        pruning = new StateLogPruning(settings.pruneIntervalMs(), metadata::isNeeded);
    }

    /** The epoch in which this broker leads the partition of the topic. */
    int leaderEpoch() {
        return leaderEpoch;
    }

    @Override
    public void begin(CoordinatorStep<ShareStates, ShareRecord> step) {
        pruning.begin(step);
    }

    @Override
    public void onTimer(Object name, CoordinatorStep<ShareStates, ShareRecord> step) {
        if (!pruning.onTimer(name, step))
            throw new IllegalStateException("Unknown share state timer: " + name);
    }

    /** All requests wait for appends, which have failed before. */
    @Override
    public void end(Errors why) {}

    /**
     * Serves requests for several share partitions, one after the other. Their records are appended together where
     * possible.
     *
     * @param callback called once, with the results in the same order
     */
    <T> void serve(List<? extends StateRequest<T>> requests, CoordinatorStep<ShareStates, ShareRecord> step,
            Consumer<List<T>> callback) {
        new Requests<>(requests, step, callback).serve();
    }

    /** Requests that came together; the results of some wait for their records. */
    private final class Requests<T> {
        private static final long NOT_APPENDED = -1;

        private final List<? extends StateRequest<T>> requests;
        private final CoordinatorStep<ShareStates, ShareRecord> step;
        private final Consumer<List<T>> callback;
        private final List<T> results = new ArrayList<>();
        private final Map<SharePartitionId, List<ShareRecord>> changes = new HashMap<>();

        /** The records that are appended together next, and the indexes of their requests. */
        private List<ShareRecord> records = new ArrayList<>();
        private List<Integer> indexes = new ArrayList<>();
        private int pending = 1;

        /** The heap of the states that these requests create; the runtime counts it only after the step. */
        private long createdBytes;

        Requests(List<? extends StateRequest<T>> requests, CoordinatorStep<ShareStates, ShareRecord> step,
                Consumer<List<T>> callback) {
            this.requests = requests;
            this.step = step;
            this.callback = callback;
        }

        void serve() {
            for (int i = 0; i < requests.size(); i++) {
                StateDecision<T> decision = decide(requests.get(i));
                results.add(decision.result());
                if (decision.record() != null)
                    add(decision.record(), i);
            }
            append();
            complete();
        }

        private StateDecision<T> decide(StateRequest<T> request) {
            StateView view = view(request.partition());
            StateDecision<T> decision = request.decide(view);
            boolean isCreated = view.newest() == null
                    && decision.record() instanceof ShareRecord.Snapshot snapshot && snapshot.state() != null;
            long bytes = isCreated ? StoredShare.bytes(request.partition(), 0) : 0;
            if (isCreated && !budget.admits(createdBytes + bytes))
                return view.answer(request.failed(Errors.POLICY_VIOLATION));
            createdBytes += bytes;
            return decision;
        }

        private StateView view(SharePartitionId partition) {
            StoredShare newest = step.newest().of(partition);
            for (ShareRecord each : changes.getOrDefault(partition, List.of()))
                newest = StoredShare.after(newest, each, NOT_APPENDED);
            return new StateView(partition, newest, step.committed().of(partition), metadata,
                    settings.updatesPerSnapshot(), step.wallMs());
        }

        private void add(ShareRecord record, int index) {
            changes.computeIfAbsent(record.partition(), _ -> new ArrayList<>(1)).add(record);
            boolean isLarge = batches(record) > MANY_BATCHES;
            if (isLarge)
                append();
            records.add(record);
            indexes.add(index);
            if (isLarge)
                append();
        }

        private void append() {
            if (records.isEmpty())
                return;
            pending++;
            List<Integer> appended = indexes;
            step.appendInParts(records, (error, _) -> {
                if (error != Errors.NONE)
                    appended.forEach(each -> results.set(each, requests.get(each)
                            .failed(AppendErrors.toClient(error, Errors.UNKNOWN_SERVER_ERROR))));
                complete();
            });
            records = new ArrayList<>();
            indexes = new ArrayList<>();
        }

        private void complete() {
            if (--pending == 0)
                callback.accept(results);
        }
    }

    private static int batches(ShareRecord record) {
        return switch (record) {
            case ShareRecord.Snapshot(_, ShareSnapshot state) -> state == null ? 0 : state.batches().size();
            case ShareRecord.Update update -> update.change().batches().size();
        };
    }
}
