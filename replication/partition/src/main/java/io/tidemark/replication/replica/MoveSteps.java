package io.tidemark.replication.replica;

import io.tidemark.common.port.IoAction;
import io.tidemark.replication.cold.ColdReader;
import io.tidemark.replication.pages.ReadPriority;
import java.io.IOException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs the steps of a move one after the other. The next one begins when the blocking work of the last has returned,
 * unless the move is paused or stopped. Owned by the shard.
 */
final class MoveSteps {
    private final JobContext context;
    private final Runnable advance;
    private final Consumer<IOException> onFailure;
    private boolean isWorking;
    private boolean isScheduled;
    private boolean isPaused;
    private boolean isStopped;
    private @Nullable Runnable onIdle;

    /**
     * @param advance takes the next step
     * @param onFailure called when blocking work has failed, before the next step
     */
    MoveSteps(JobContext context, Runnable advance, Consumer<IOException> onFailure) {
        this.context = context;
        this.advance = advance;
        this.onFailure = onFailure;
    }

    /** Takes the next step, if that is allowed now. */
    void step() {
        if (isWorking)
            return;
        Runnable then = onIdle;
        onIdle = null;
        if (then != null)
            then.run();
        if (!isWorking && !isPaused && !isStopped)
            advance.run();
    }

    /** Returns a reader that takes the next step after its load; a live one if appends wait for the move. */
    ColdReader reader(boolean isLive) {
        return isLive ? new ColdReader(this, ReadPriority.LIVE, this::step)
                : ColdReader.background(this::step);
    }

    void stepIn(long ms) {
        if (isScheduled)
            return;
        isScheduled = true;
        context.shard().schedule(ms, () -> {
            isScheduled = false;
            step();
        });
    }

    /** Takes no step until {@code operation} has run its argument. */
    void stepAfter(Consumer<Runnable> operation) {
        isWorking = true;
        operation.accept(() -> {
            isWorking = false;
            step();
        });
    }

    /** Runs work on an I/O thread, and the next step afterwards. */
    void onIo(IoAction work) {
        onIo(work, () -> {});
    }

    /** @param then runs on the shard before the next step, if the work has succeeded */
    void onIo(IoAction work, Runnable then) {
        isWorking = true;
        context.onIo(work, failure -> {
            isWorking = false;
            if (failure == null)
                then.run();
            else
                onFailure.accept(failure);
            step();
        });
    }

    /** Takes no step until {@link #resume}, and runs {@code then} once no work runs. */
    void pause(Runnable then) {
        isPaused = true;
        whenIdle(then);
    }

    void resume() {
        isPaused = false;
        step();
    }

    /** Takes no step any more, and runs {@code then} once no work runs. */
    void stop(Runnable then) {
        isStopped = true;
        whenIdle(then);
    }

    boolean isWorking() {
        return isWorking;
    }

    boolean isStopped() {
        return isStopped;
    }

    private void whenIdle(Runnable then) {
        Runnable before = onIdle;
        if (!isWorking)
            then.run();
        else if (before == null)
            onIdle = then;
        else
            onIdle = () -> {
                before.run();
                then.run();
            };
    }
}
