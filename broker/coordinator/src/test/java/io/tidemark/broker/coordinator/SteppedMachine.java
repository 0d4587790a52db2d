package io.tidemark.broker.coordinator;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;

/**
 * Runs a state machine as the runtime does, with a clock and a log that the test controls: appended records are
 * committed at once, on request, or refused. The effects of a step are applied after it.
 *
 * @param <S> the state in the log
 * @param <R> a record of the log
 */
public final class SteppedMachine<S, R> {
    /** The wall-clock time at which the monotonic clock is 0. */
    public static final long WALL_MS = 1_700_000_000_000L;

    /** The size of the batches of {@link CoordinatorStep#appendInParts}. */
    public static final int RECORDS_IN_PART = 1_000;

    /** The result of appends from now on. */
    public enum Log {
        COMMITS, WAITS, REFUSES
    }

    /**
     * A batch that is in the log but may still be lost.
     *
     * @param loaded the state that the next leader loads from the log up to here
     */
    private record Uncommitted<S, R>(S state, S loaded, AppendCallback<S, R> callback) {}

    private record Deadline(long dueMs, long number) {}

    private final LogFormat<S, R> format;
    private final StateMachine<S, R> machine;
    private final Map<Object, Deadline> timers = new HashMap<>();
    private final NavigableMap<Deadline, Object> byDeadline = new TreeMap<>(
            Comparator.comparingLong(Deadline::dueMs).thenComparingLong(Deadline::number));
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private Queue<Uncommitted<S, R>> uncommitted = new ArrayDeque<>();
    private Consumer<R> appendListener = _ -> {};
    private S newest;
    private S committed;
    private S newestLoaded;
    private S committedLoaded;
    private Log log = Log.COMMITS;
    private Errors refusal = Errors.COORDINATOR_NOT_AVAILABLE;
    private long nowMs;
    private long numbers;
    private long firstOffset;
    private boolean isRunning;

    /** Starts from the state of an earlier log. */
    public SteppedMachine(LogFormat<S, R> format, StateMachine<S, R> machine, S loaded, long nowMs) {
        this.format = format;
        this.machine = machine;
        this.newest = loaded;
        this.committed = loaded;
        this.newestLoaded = loaded;
        this.committedLoaded = loaded;
        this.nowMs = nowMs;
        step(machine::begin);
    }

    public long nowMs() {
        return nowMs;
    }

    public S newest() {
        return newest;
    }

    public S committed() {
        return committed;
    }

    /** The offset below which the state machine has deleted the records. */
    public long firstOffset() {
        return firstOffset;
    }

    /** The number of running timers whose names have this type. */
    public long timers(Class<?> kind) {
        return timers.keySet().stream().filter(kind::isInstance).count();
    }

    public void onAppend(Consumer<R> listener) {
        appendListener = listener;
    }

    public Log log() {
        return log;
    }

    public void log(Log does) {
        log = does;
    }

    public void refuseWith(Errors error) {
        log = Log.REFUSES;
        refusal = error;
    }

    /** Runs a step, and all steps that follow from it at once. */
    public void step(Consumer<CoordinatorStep<S, R>> work) {
        tasks.add(() -> {
            TakenStep step = new TakenStep(newest, committed);
            work.accept(step);
            step.effects.forEach(Runnable::run);
        });
        if (isRunning)
            return;
        isRunning = true;
        for (Runnable task = tasks.poll(); task != null; task = tasks.poll())
            task.run();
        isRunning = false;
    }

    /** Commits all batches. */
    public void commit() {
        while (!uncommitted.isEmpty())
            commitOne();
    }

    /** Commits the oldest uncommitted batch, if there is one. */
    public void commitOne() {
        Uncommitted<S, R> next = uncommitted.poll();
        if (next == null)
            return;
        committed = next.state();
        committedLoaded = next.loaded();
        step(step -> next.callback().onCompletion(Errors.NONE, step));
    }

    /** Commits all batches, and the marker that ends a producer's transaction. */
    public void endTransaction(long producerId, boolean isCommit) {
        commit();
        newest = format.endTransaction(newest, producerId, isCommit);
        committed = newest;
        newestLoaded = format.endTransaction(newestLoaded, producerId, isCommit);
        committedLoaded = newestLoaded;
    }

    /** Times out all pending appends; their records are in the log and may still be committed. */
    public void timeOut() {
        Queue<Uncommitted<S, R>> waiting = uncommitted;
        uncommitted = new ArrayDeque<>();
        waiting.forEach(
                each -> uncommitted.add(new Uncommitted<>(each.state(), each.loaded(), (_, _) -> {})));
        for (Uncommitted<S, R> each : waiting)
            step(step -> each.callback().onCompletion(Errors.COORDINATOR_NOT_AVAILABLE, step));
    }

    /** The state that the next leader finds if this many of the uncommitted batches survive: the oldest ones. */
    public S survivors(int batches) {
        S left = committedLoaded;
        for (Uncommitted<S, R> each : List.copyOf(uncommitted).subList(0,
                Math.min(batches, uncommitted.size())))
            left = each.loaded();
        return left;
    }

    /** Another broker becomes the leader: pending appends fail first, then the state machine ends. */
    public void end(Errors why) {
        List<Uncommitted<S, R>> waiting = List.copyOf(uncommitted);
        uncommitted.clear();
        refuseWith(why);
        for (Uncommitted<S, R> each : waiting)
            step(step -> each.callback().onCompletion(why, step));
        machine.end(why);
        timers.clear();
        byDeadline.clear();
    }

    public void passMs(long ms) {
        long untilMs = nowMs + ms;
        while (!byDeadline.isEmpty() && byDeadline.firstKey().dueMs() <= untilMs) {
            Map.Entry<Deadline, Object> next = byDeadline.firstEntry();
            nowMs = Math.max(nowMs, next.getKey().dueMs());
            cancelTimer(next.getValue());
            step(step -> machine.onTimer(next.getValue(), step));
        }
        nowMs = untilMs;
    }

    private void setTimer(Object name, long delayMs) {
        cancelTimer(name);
        Deadline deadline = new Deadline(nowMs + Math.max(0, delayMs), numbers++);
        timers.put(name, deadline);
        byDeadline.put(deadline, name);
    }

    private void cancelTimer(Object name) {
        Deadline deadline = timers.remove(name);
        if (deadline != null)
            byDeadline.remove(deadline);
    }

    private void append(List<R> records, AppendCallback<S, R> callback) {
        append(records, (state, each) -> format.replay(state, each), callback);
    }

    private void append(List<R> records, BiFunction<S, R, S> change, AppendCallback<S, R> callback) {
        if (records.isEmpty())
            throw new IllegalArgumentException("nothing to append");
        if (log == Log.REFUSES) {
            Errors error = refusal;
            step(step -> callback.onCompletion(error, step));
            return;
        }
        for (R record : records) {
            appendListener.accept(record);
            newest = change.apply(newest, record);
            newestLoaded = change.apply(newestLoaded, stored(record));
        }
        uncommitted.add(new Uncommitted<>(newest, newestLoaded, callback));
        if (log == Log.COMMITS)
            commit();
    }

    /** Returns the record as it is read from the log. */
    private R stored(R record) {
        return Objects.requireNonNull(format.read(format.key(record), format.value(record)));
    }

    /** A step that collects its effects. */
    private final class TakenStep implements CoordinatorStep<S, R> {
        private final S newestBefore;
        private final S committedBefore;
        private final List<Runnable> effects = new ArrayList<>();

        TakenStep(S newestBefore, S committedBefore) {
            this.newestBefore = newestBefore;
            this.committedBefore = committedBefore;
        }

        @Override
        public long nowMs() {
            return nowMs;
        }

        @Override
        public long wallMs() {
            return WALL_MS + nowMs;
        }

        @Override
        public S newest() {
            return newestBefore;
        }

        @Override
        public S committed() {
            return committedBefore;
        }

        @Override
        public void append(List<R> records, AppendCallback<S, R> callback) {
            List<R> copy = List.copyOf(records);
            effects.add(() -> SteppedMachine.this.append(copy, callback));
        }

        @Override
        public void appendInParts(List<R> records, AppendCallback<S, R> callback) {
            int last = (records.size() - 1) / RECORDS_IN_PART * RECORDS_IN_PART;
            for (int i = 0; i < last; i += RECORDS_IN_PART)
                append(records.subList(i, i + RECORDS_IN_PART), (_, _) -> {});
            append(records.subList(last, records.size()), callback);
        }

        @Override
        public void appendInTransaction(long producerId, short producerEpoch, List<R> records,
                AppendCallback<S, R> callback) {
            List<R> copy = List.copyOf(records);
            effects.add(() -> SteppedMachine.this.append(copy,
                    (state, each) -> format.replayInTransaction(state, producerId, each), callback));
        }

        @Override
        public void deleteRecords(long beforeOffset) {
            effects.add(() -> firstOffset = beforeOffset);
        }

        @Override
        public void setTimer(Object name, long delayMs) {
            effects.add(() -> SteppedMachine.this.setTimer(name, delayMs));
        }

        @Override
        public void cancelTimer(Object name) {
            effects.add(() -> SteppedMachine.this.cancelTimer(name));
        }
    }
}
