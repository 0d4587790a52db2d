package io.tidemark.broker.coordinator;

import io.tidemark.broker.transactional.TransactionEnd;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import io.tidemark.replication.partition.Partition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The coordinator of one partition in one leader epoch.
 *
 * <pre>
 *   Loading --read, committed--> Serving --another epoch, or not the leader any more--> Refusing
 *      |                            |
 *      +--unreadable--> Refusing    +--the state machine threw: reloads as after a crash--> Loading
 * </pre>
 *
 * <p>An exception of a state machine costs the clients of this partition a retry and affects no other partition. Owned by
 * the partition's shard.
 *
 * @param <M> the state machine
 * @param <S> the state in the log
 * @param <R> a record of the log
 */
final class Coordinator<M extends StateMachine<S, R>, S, R> {
    private static final Logger LOG = LoggerFactory.getLogger(Coordinator.class);

    /** The pause before a reload, so that a request that fails each time does not keep the shard busy. */
    private static final int RELOAD_DELAY_MS = 1_000;

    /** The states of the coordinator. */
    private sealed interface State {
        /** The log is being read. */
        record Loading(CoordinatorLoader<?, ?> loader) implements State {}

        /** Serves requests. */
        record Serving<M, S, R>(M machine, CoordinatorLog<S, R> log) implements State {}

        /** Refuses all requests with an error. */
        record Refusing(Errors why) implements State {}
    }

    private final CoordinatorKind<M, S, R> kind;
    private final TopicIdPartition id;
    private final int leaderEpoch;
    private final Partition partition;
    private final Shard shard;
    private final Clock clock;
    private final Executor io;
    private final CoordinatorMemory<S>.Account memory;
    private final SlicePacer pacer;
    private final Map<Object, Shard.Timer> timers = new HashMap<>();
    private State state = new State.Refusing(Errors.COORDINATOR_LOAD_IN_PROGRESS);
    private boolean isEnded;

    /** Whether a step is running whose effects have not been applied yet. */
    private boolean isStepping;

    Coordinator(CoordinatorKind<M, S, R> kind, Partition partition, int leaderEpoch, Clock clock,
            Executor io, CoordinatorMemory<S>.Account memory, SlicePacer pacer) {
        this.kind = kind;
        this.id = partition.id();
        this.leaderEpoch = leaderEpoch;
        this.partition = partition;
        this.shard = partition.shard();
        this.clock = clock;
        this.io = io;
        this.memory = memory;
        this.pacer = pacer;
    }

    /** Adds its partition and leader epoch to its state. */
    CoordinatorRuntime.CommittedState<S> with(S committed) {
        return new CoordinatorRuntime.CommittedState<>(id, leaderEpoch, committed);
    }

    boolean isOf(Partition other) {
        return id.equals(other.id());
    }

    boolean isOf(Partition other, int epoch) {
        return isOf(other) && leaderEpoch == epoch;
    }

    // ---- lifecycle

    void load() {
        if (isEnded)
            return;
        long sinceMs = clock.monotonicMs();
        CoordinatorLoader<S, R> loader = new CoordinatorLoader<>(kind, partition, leaderEpoch, io,
                memory::count,
                loaded -> {
                    LOG.debug("Loaded the coordinator of {} in {} ms", id, clock.monotonicMs() - sinceMs);
                    serve(loaded);
                }, why -> {
                    LOG.error("Failed to load the coordinator of {}: {}", id, why);
                    state = new State.Refusing(Errors.COORDINATOR_NOT_AVAILABLE);
                    memory.clear();
                });
        state = new State.Loading(loader);
        loader.begin();
    }

    private void serve(S loaded) {
        CoordinatorLog<S, R> log = new CoordinatorLog<>(kind, partition, leaderEpoch, clock, loaded);
        State.Serving<M, S, R> serving = new State.Serving<>(kind.machines().apply(leaderEpoch), log);
        state = serving;
        step(serving, serving.machine()::begin);
    }

    /** Called when this broker does not lead in that epoch any more. */
    void end() {
        isEnded = true;
        stopServing(Errors.NOT_COORDINATOR);
        memory.close();
    }

    private void stopServing(Errors why) {
        timers.values().forEach(Shard.Timer::cancel);
        timers.clear();
        State before = state;
        state = new State.Refusing(why);
        memory.clear();
        if (before instanceof State.Loading(CoordinatorLoader<?, ?> loader))
            loader.cancel();
        if (before instanceof State.Serving<?, ?, ?>(Object machine, CoordinatorLog<?, ?> log)) {
            log.end(why);
            end((StateMachine<?, ?>) machine, why);
        }
    }

    /** Ends a state machine, which may throw here, too; then the clients' requests time out. */
    private void end(StateMachine<?, ?> machine, Errors why) {
        try {
            machine.end(why);
        } catch (RuntimeException e) {
            LOG.error("Failed to complete pending requests while unloading the coordinator of {}",
                    id, e);
        }
    }

    // ---- requests

    /**
     * Runs an operation on the state machine. A call during a step runs after it, so that the operation finds the
     * effects of that step.
     *
     * @param refused called with the error; also when the state machine throws, possibly after it has responded
     */
    void submit(CoordinatorRuntime.Operation<M, S, R> work, Consumer<Errors> refused) {
        if (isStepping)
            shard.execute(() -> submit(work, refused));
        else
            serve(serving -> step(serving, step -> work.run(serving.machine(), step)), refused);
    }

    /**
     * Appends a transaction marker. The state machine is not called.
     *
     * @param outcome called with the result; a second time if an exception follows
     */
    void endTransaction(TransactionEnd end, Consumer<Errors> outcome) {
        serve(serving -> runGuarded(serving, () -> serving.log().endTransaction(end, outcome)), outcome);
    }

    /** @param work returns whether it succeeded */
    private void serve(Predicate<State.Serving<M, S, R>> work, Consumer<Errors> refused) {
        switch (state) {
            case State.Loading _ -> refused.accept(Errors.COORDINATOR_LOAD_IN_PROGRESS);
            case State.Refusing(Errors why) -> refused.accept(why);
            case State.Serving<?, ?, ?> _ -> {
                if (!work.test(serving()))
                    refused.accept(Errors.UNKNOWN_SERVER_ERROR);
            }
        }
    }

    @SuppressWarnings("unchecked")
    private State.Serving<M, S, R> serving() {
        return (State.Serving<M, S, R>) state;
    }

    /**
     * Runs a step and returns whether it succeeded. Its effects are dropped if the state machine has ended meanwhile.
     */
    private boolean step(State.Serving<M, S, R> serving, Consumer<CoordinatorStep<S, R>> work) {
        BufferedStep step = new BufferedStep(serving);
        return runGuarded(serving, () -> {
            run(step, work);
            if (isCurrent(serving))
                step.carryOut();
        });
    }

    private void run(CoordinatorStep<S, R> step, Consumer<CoordinatorStep<S, R>> work) {
        isStepping = true;
        try {
            work.accept(step);
        } finally {
            isStepping = false;
        }
    }

    private boolean runGuarded(State.Serving<M, S, R> serving, Runnable work) {
        try {
            work.run();
            if (isCurrent(serving))
                memory.count(serving.log().newest());
            return true;
        } catch (RuntimeException e) {
            LOG.error("Unexpected error in the coordinator of {}; reloading it from its log",
                    id, e);
            if (isCurrent(serving)) {
                stopServing(Errors.COORDINATOR_LOAD_IN_PROGRESS);
                shard.schedule(RELOAD_DELAY_MS, this::load);
            }
            return false;
        }
    }

    @SuppressWarnings("ReferenceEquality")
    private boolean isCurrent(State.Serving<M, S, R> serving) {
        return state == serving;
    }

    /** A step that collects its effects on the log and the timers, to be applied after it. */
    private final class BufferedStep implements CoordinatorStep<S, R> {
        private final State.Serving<M, S, R> serving;
        private final S newest;
        private final S committed;
        /** Null without effects, as in most steps: heartbeats. */
        private @Nullable List<Runnable> effects;

        BufferedStep(State.Serving<M, S, R> serving) {
            this.serving = serving;
            newest = serving.log().newest();
            committed = serving.log().committed();
        }

        /** Applies the collected effects. */
        void carryOut() {
            if (effects != null)
                effects.forEach(Runnable::run);
        }

        private void defer(Runnable effect) {
            if (effects == null)
                effects = new ArrayList<>();
            effects.add(effect);
        }

        @Override
        public long nowMs() {
            return clock.monotonicMs();
        }

        @Override
        public long wallMs() {
            return clock.wallMs();
        }

        @Override
        public long agreedMs() {
            return clock.agreedMs();
        }

        @Override
        public S newest() {
            return newest;
        }

        @Override
        public S committed() {
            return committed;
        }

        @Override
        public void append(List<R> records, AppendCallback<S, R> callback) {
            List<R> copy = List.copyOf(records);
            defer(() -> serving.log().append(copy, inNewStep(serving, callback)));
        }

        @Override
        public void appendInParts(List<R> records, AppendCallback<S, R> callback) {
            List<R> copy = List.copyOf(records);
            defer(() -> serving.log().appendInParts(copy, inNewStep(serving, callback)));
        }

        @Override
        public void appendInTransaction(long producerId, short producerEpoch, List<R> records,
                AppendCallback<S, R> callback) {
            List<R> copy = List.copyOf(records);
            defer(() -> serving.log().appendInTransaction(producerId, producerEpoch, copy,
                    inNewStep(serving, callback)));
        }

        @Override
        public void deleteRecords(long beforeOffset) {
            defer(() -> serving.log().deleteRecords(beforeOffset));
        }

        @Override
        public void setTimer(Object name, long delayMs) {
            defer(() -> Coordinator.this.setTimer(serving, name, delayMs));
        }

        @Override
        public void setSliceTimer(Object name, long delayMs) {
            defer(() -> Coordinator.this.setSliceTimer(serving, name, delayMs));
        }

        @Override
        public void cancelTimer(Object name) {
            defer(() -> Coordinator.this.cancelTimer(name));
        }
    }

    private Consumer<Errors> inNewStep(State.Serving<M, S, R> serving, AppendCallback<S, R> callback) {
        return error -> step(serving, step -> callback.onCompletion(error, step));
    }

    private void setTimer(State.Serving<M, S, R> serving, Object name, long delayMs) {
        schedule(name, delayMs, () -> onTimer(serving, name));
    }

    private void setSliceTimer(State.Serving<M, S, R> serving, Object name, long delayMs) {
        schedule(name, delayMs, () -> {
            long pauseMs = pacer.remainingPauseMs();
            if (pauseMs > 0)
                setSliceTimer(serving, name, pauseMs);
            else
                pacer.run(() -> onTimer(serving, name));
        });
    }

    private void onTimer(State.Serving<M, S, R> serving, Object name) {
        step(serving, step -> serving.machine().onTimer(name, step));
    }

    private void schedule(Object name, long delayMs, Runnable task) {
        cancelTimer(name);
        timers.put(name, shard.schedule(delayMs, () -> {
            timers.remove(name);
            task.run();
        }));
    }

    private void cancelTimer(Object name) {
        Shard.Timer running = timers.remove(name);
        if (running != null)
            running.cancel();
    }
}
