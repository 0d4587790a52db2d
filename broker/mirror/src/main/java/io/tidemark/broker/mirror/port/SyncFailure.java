package io.tidemark.broker.mirror.port;

import java.io.IOException;
import org.apache.kafka.common.protocol.Errors;

/** Ends a part of a round, or a verification. Its message is for the operator. */
public final class SyncFailure extends RuntimeException {
    private static final long serialVersionUID = 1;

    public SyncFailure(String message) {
        super(message);
    }

    /** Also describes other exceptions, which a source can cause with a response that makes no sense. */
    public static String describe(Throwable failure) {
        return failure instanceof SyncFailure || failure instanceof IOException
                ? String.valueOf(failure.getMessage())
                : "Unexpected failure: " + failure;
    }

    /** Returns the remedy for a missing right. */
    public static String grant(String operation, String resource) {
        return "At the source, run kafka-acls --add --allow-principal MIRROR_USER --operation " + operation
                + " " + resource;
    }

    /** Throws if the source has refused to read something for which an operation on the cluster must be allowed. */
    public static void requireSuccess(short errorCode, String what, String operation) {
        Errors error = Errors.forCode(errorCode);
        if (error != Errors.NONE)
            throw new SyncFailure("Failed to read the source's " + what + ": " + error + "."
                    + (error == Errors.CLUSTER_AUTHORIZATION_FAILED ? " " + grant(operation, "--cluster")
                            : ""));
    }
}
