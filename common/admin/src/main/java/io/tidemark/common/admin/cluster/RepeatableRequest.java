package io.tidemark.common.admin.cluster;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.system.SystemClock;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.errors.TimeoutException;

/**
 * Sends requests again whose outcome is not known, as while another controller becomes the active one. Only for those
 * that may be carried out twice.
 */
public final class RepeatableRequest {
    /** For how long no answer may come before the command ends. */
    private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private static final long PAUSE_MS = 100;

    /** Sends the request, and waits for its result. */
    @FunctionalInterface
    public interface Attempt<T> {
        T send() throws CommandException;
    }

    private RepeatableRequest() {}

    /** Returns the result of the first attempt that was answered. */
    public static <T> T await(Attempt<T> attempt) throws CommandException {
        long beganNanos = SystemClock.INSTANCE.monotonicNanos();
        while (true) {
            try {
                return attempt.send();
            } catch (CommandException e) {
                if (!(e.getCause() instanceof TimeoutException)
                        || SystemClock.INSTANCE.monotonicNanos() - beganNanos > PATIENCE_NANOS)
                    throw e;
                pause(PAUSE_MS, e);
            }
        }
    }

    /** Waits before the next attempt; throws the failure of the last one if the thread is interrupted. */
    static void pause(long pauseMs, CommandException failure) throws CommandException {
        try {
            TimeUnit.MILLISECONDS.sleep(pauseMs);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw failure;
        }
    }
}
