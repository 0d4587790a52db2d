package io.tidemark.broker.transaction.coordinator;

import io.tidemark.broker.coordinator.CoordinatorStep;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * Defers the commits of one coordinator while a backup notes the ends of all logs. Aborts go on. A pause ends by itself
 * after its time, and lives only in memory, so the backup asks afterwards whether it has lasted.
 */
final class CommitPause {
    /** A further commit ends the pause. */
    static final int MAX_DEFERRED = 10_000;

    private final List<Runnable> deferred = new ArrayList<>();
    private OptionalLong holder = OptionalLong.empty();

    /** Begins a pause unless there is one: nothing may prolong the wait of a commit. */
    void begin(long id, int maxMs, CoordinatorStep<?, ?> step) {
        if (holder.isPresent())
            return;
        holder = OptionalLong.of(id);
        step.setTimer(this, maxMs);
    }

    /** Ends the pause with this id, and returns whether it was still in effect. */
    boolean resume(long id, CoordinatorStep<?, ?> step) {
        if (!holder.equals(OptionalLong.of(id)))
            return false;
        step.cancelTimer(this);
        end();
        return true;
    }

    /**
     * Returns whether a commit must wait.
     *
     * @param retry submits it again, as a step of its own
     */
    boolean defers(Runnable retry) {
        if (deferred.size() == MAX_DEFERRED)
            end();
        if (holder.isPresent())
            deferred.add(retry);
        return holder.isPresent();
    }

    boolean onTimer(Object name) {
        if (!equals(name))
            return false;
        end();
        return true;
    }

    void end() {
        holder = OptionalLong.empty();
        List<Runnable> retries = List.copyOf(deferred);
        deferred.clear();
        retries.forEach(Runnable::run);
    }
}
