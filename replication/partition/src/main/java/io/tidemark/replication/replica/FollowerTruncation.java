package io.tidemark.replication.replica;

import io.tidemark.replication.directory.LogLoan;
import io.tidemark.replication.log.LogOfflineException;
import java.io.IOException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Truncates a follower's log on an I/O thread: it waits until no flush runs, lends the log to the thread, and takes
 * it back. Meanwhile the shard reads only the log's offsets. Owned by the shard.
 *
 * <pre>
 *   begin --> flushes stopped --> on loan to an I/O thread --> taken back, flushes go on --> onEnd
 * </pre>
 */
final class FollowerTruncation {
    /** The change of the log; it runs on an I/O thread. */
    interface Cut {
        void apply(LogLoan loan) throws IOException;
    }

    private final JobContext context;
    private final LocalReplica local;
    private Consumer<@Nullable LogOfflineException> onEnd = _ -> {};
    /** Invariant: one truncation runs at a time. */
    private boolean running;
    private @Nullable Runnable whenStopped;

    FollowerTruncation(JobContext context, LocalReplica local) {
        this.context = context;
        this.local = local;
    }

    boolean isRunning() {
        return running;
    }

    /**
     * Starts a truncation.
     *
     * @param whenFree runs its argument once nothing else uses the log
     * @param whenEnded called on the shard when the log is back, with the failure or null
     */
    void begin(Cut cut, Consumer<Runnable> whenFree,
            Consumer<@Nullable LogOfflineException> whenEnded) {
        if (running)
            throw local.fault("is truncated twice at once");
        running = true;
        onEnd = whenEnded;
        whenFree.accept(() -> local.stopFlushes(() -> lend(cut)));
    }

    /** Runs a task once no truncation runs, and does not resume flushes. */
    void stop(Runnable then) {
        if (running)
            whenStopped = then;
        else
            then.run();
    }

    private void lend(Cut cut) {
        if (local.log().isOffline()) {
            end();
            return;
        }
        try {
            LogLoan loan = new LogLoan(local.directory(), local.log());
            context.onIo(() -> cut.apply(loan), _ -> {
                // After a failure the log is offline, which is reported below.
                takeBack(loan);
                end();
            });
        } catch (LogOfflineException offline) {
            end();
        }
    }

    private void takeBack(LogLoan loan) {
        try {
            loan.takeBack();
        } catch (LogOfflineException failed) {
            // As above.
        }
    }

    private void end() {
        running = false;
        Runnable then = whenStopped;
        if (then != null)
            then.run();
        else if (local.log().isOffline())
            onEnd.accept(offline());
        else {
            local.resumeFlushes();
            onEnd.accept(null);
        }
    }

    private @Nullable LogOfflineException offline() {
        try {
            local.log().write();
            return null;
        } catch (LogOfflineException e) {
            return e;
        }
    }
}
