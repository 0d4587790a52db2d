package io.tidemark.replication.replica;

import io.tidemark.replication.log.SegmentDeletion;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Renames the files of a replica's removed segments on an I/O thread, one deletion at a time: a crash between two that
 * run side by side would leave a gap in the log. Those that wait are merged into one. Owned by the
 * shard.
 */
final class DeletionQueue implements LogJob {
    private record QueuedDeletion(SegmentDeletion deletion, Consumer<@Nullable IOException> then) {}

    private final JobContext context;

    /** The first one is on an I/O thread. */
    private final Deque<QueuedDeletion> queued = new ArrayDeque<>(0);
    private final List<Runnable> whenIdle = new ArrayList<>(0);

    DeletionQueue(JobContext context) {
        this.context = context;
    }

    /** @param then gets the failure, or null; it is not called if an earlier deletion fails, or a later one absorbs it */
    void add(SegmentDeletion deletion, Consumer<@Nullable IOException> then) {
        if (queued.size() > 1 && deletion.tryAbsorb(queued.getLast().deletion()))
            queued.removeLast();
        queued.add(new QueuedDeletion(deletion, then));
        if (queued.size() == 1)
            markFirst();
    }

    private boolean isIdle() {
        return queued.isEmpty();
    }

    /** Waits for all deletions, since new segments may get the names of their files. */
    @Override
    public void pause(Runnable whenPaused) {
        if (isIdle())
            whenPaused.run();
        else
            whenIdle.add(whenPaused);
    }

    /** A broker that stops does not wait: no new log takes the directory's name, and the next start deletes the rest. */
    @Override
    public void stop(boolean isRemoved, Runnable whenStopped) {
        if (isRemoved)
            pause(whenStopped);
        else
            whenStopped.run();
    }

    private void markFirst() {
        context.onIoInSlices(queued.element().deletion()::markSlice, this::onMarked);
    }

    private void onMarked(@Nullable IOException failure) {
        queued.element().then().accept(failure);
        queued.remove();
        if (failure != null)
            queued.clear();
        if (!isIdle()) {
            markFirst();
            return;
        }
        List<Runnable> waited = List.copyOf(whenIdle);
        whenIdle.clear();
        waited.forEach(Runnable::run);
    }
}
