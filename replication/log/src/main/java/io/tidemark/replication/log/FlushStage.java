package io.tidemark.replication.log;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/** Steps of a {@link LogFlush} that need no order among themselves. Several threads may run them at once. */
final class FlushStage<T> {
    interface FlushStep<T> {
        void run(T item) throws IOException;
    }

    private final List<T> items;
    private final FlushStep<T> step;
    private final AtomicInteger taken = new AtomicInteger();
    private final AtomicInteger completed = new AtomicInteger();

    FlushStage(List<T> items, FlushStep<T> step) {
        this.items = items;
        this.step = step;
    }

    /** Runs steps until none is left to start, or the slice is over. Blocks. */
    void run(BooleanSupplier isSliceOver) throws IOException {
        do {
            int index = taken.getAndIncrement();
            if (index >= items.size())
                return;
            step.run(items.get(index));
            completed.incrementAndGet();
        } while (!isSliceOver.getAsBoolean());
    }

    boolean hasUnstartedSteps() {
        return taken.get() < items.size();
    }

    boolean isComplete() {
        return completed.get() == items.size();
    }

    /** Completes a stage that has not begun, without running its steps. */
    void skip() {
        taken.set(items.size());
        completed.set(items.size());
    }

    int steps() {
        return items.size();
    }

    int completedSteps() {
        return completed.get();
    }
}
