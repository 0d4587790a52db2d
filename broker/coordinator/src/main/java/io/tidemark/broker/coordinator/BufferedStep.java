package io.tidemark.broker.coordinator;

import io.tidemark.common.port.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A step that collects its effects, to be applied after it. Owned by the shard.
 *
 * @param <S> the state in the log
 * @param <R> a record of the log
 */
final class BufferedStep<S, R> implements CoordinatorStep<S, R> {
    /**
     * Applies the effects of a step.
     *
     * @param <S> the state in the log
     * @param <R> a record of the log
     */
    interface EffectHandler<S, R> {
        void append(List<R> records, boolean inParts, AppendCallback<S, R> callback);

        void appendInTransaction(long producerId, short producerEpoch, List<R> records,
                AppendCallback<S, R> callback);

        void deleteRecords(long beforeOffset);

        void setTimer(Object name, long delayMs);

        void cancelTimer(Object name);
    }

    private final Clock clock;
    private final S newest;
    private final S committed;
    private final EffectHandler<S, R> handler;

    /** Null without effects, as in most steps: heartbeats. */
    private @Nullable List<Runnable> effects;

    BufferedStep(Clock clock, S newest, S committed, EffectHandler<S, R> handler) {
        this.clock = clock;
        this.newest = newest;
        this.committed = committed;
        this.handler = handler;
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
        return TimeUnit.NANOSECONDS.toMillis(clock.monotonicNanos());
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
        defer(() -> handler.append(copy, false, callback));
    }

    @Override
    public void appendInParts(List<R> records, AppendCallback<S, R> callback) {
        List<R> copy = List.copyOf(records);
        defer(() -> handler.append(copy, true, callback));
    }

    @Override
    public void appendInTransaction(long producerId, short producerEpoch, List<R> records,
            AppendCallback<S, R> callback) {
        List<R> copy = List.copyOf(records);
        defer(() -> handler.appendInTransaction(producerId, producerEpoch, copy, callback));
    }

    @Override
    public void deleteRecords(long beforeOffset) {
        defer(() -> handler.deleteRecords(beforeOffset));
    }

    @Override
    public void setTimer(Object name, long delayMs) {
        defer(() -> handler.setTimer(name, delayMs));
    }

    @Override
    public void cancelTimer(Object name) {
        defer(() -> handler.cancelTimer(name));
    }
}
