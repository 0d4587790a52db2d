package io.tidemark.broker.mirror.sync;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.common.protocol.Errors;

/** Ends a part of a round. Its message is for the operator. */
final class SyncFailure extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** A last resort: connections, controllers and coordinators have shorter timeouts of their own. */
    private static final int MAX_WAIT_S = 60;

    SyncFailure(String message) {
        super(message);
    }

    /** Also describes other exceptions, which a source can cause with a response that makes no sense. */
    static String describe(Throwable failure) {
        return failure instanceof SyncFailure ? String.valueOf(failure.getMessage())
                : "Unexpected failure: " + failure;
    }

    /** Returns the remedy for a missing right. */
    static String grant(String operation, String resource) {
        return "At the source, run kafka-acls --add --allow-principal MIRROR_USER --operation " + operation
                + " " + resource;
    }

    /** Throws if the source has refused to read something for which an operation on the cluster must be allowed. */
    static void requireSuccess(short errorCode, String what, String operation) {
        Errors error = Errors.forCode(errorCode);
        if (error != Errors.NONE)
            throw new SyncFailure("Failed to read the source's " + what + ": " + error + "."
                    + (error == Errors.CLUSTER_AUTHORIZATION_FAILED ? " " + grant(operation, "--cluster")
                            : ""));
    }

    static <T> T await(CompletableFuture<T> result) {
        try {
            return result.get(MAX_WAIT_S, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw new SyncFailure(describe(Objects.requireNonNullElse(e.getCause(), e)));
        } catch (TimeoutException e) {
            throw new SyncFailure("No response within " + MAX_WAIT_S + " s.");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SyncFailure("The node is stopping.");
        }
    }
}
