package io.tidemark.common.admin.cluster;

import io.tidemark.common.admin.CommandException;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Probes the bootstrap servers of a command once, if its first request is not answered soon. A command that gets its
 * answers opens no further connection. Safe on any thread.
 */
final class WrongPortWatch {
    private static final int PATIENCE_MS = 2_000;

    private final String servers;
    private final Map<String, Object> settings;

    /** Whether the servers have answered, or were probed. */
    private final AtomicBoolean isSettled;
    private volatile @Nullable String mismatch;

    WrongPortWatch(String servers, Map<String, Object> settings, boolean isSettled) {
        this.servers = servers;
        this.settings = settings;
        this.isSettled = new AtomicBoolean(isSettled);
    }

    /** Returns when a request is answered or has failed, or when the servers may be brokers that are only slow. */
    void awaitFirst(KafkaFuture<?> request)
            throws CommandException, ExecutionException, InterruptedException {
        try {
            if (!isSettled.get())
                request.get(PATIENCE_MS, TimeUnit.MILLISECONDS);
            isSettled.set(true);
        } catch (java.util.concurrent.TimeoutException _) {
            // The probe below looks for the cause.
        }
        Optional<String> found = mismatch(() -> request.isDone() && !request.isCompletedExceptionally());
        if (found.isPresent())
            throw new CommandException(found.get());
    }

    /** Returns a better message for a failure, if the servers are of the wrong kind. */
    Optional<String> explain(Throwable failure) {
        boolean isOtherProtocol = failure instanceof SslAuthenticationException && failure.getCause() != null
                && String.valueOf(failure.getCause().getMessage()).toLowerCase(Locale.ROOT)
                        .contains("unrecognized");
        return failure instanceof TimeoutException || isOtherProtocol ? mismatch(() -> false)
                : Optional.empty();
    }

    private Optional<String> mismatch(BooleanSupplier isAnswered) {
        try {
            if (isSettled.compareAndSet(false, true))
                mismatch = new ProtocolProbe(settings, isAnswered).mismatch(servers).orElse(null);
        } catch (CommandException _) {
            // The servers' names no longer resolve; the request's own failure is reported.
        }
        return Optional.ofNullable(mismatch);
    }
}
