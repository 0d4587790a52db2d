package io.tidemark.broker.rest.call;

import io.tidemark.broker.peer.RetryPolicy;
import io.tidemark.common.system.OutOfMemory;
import io.tidemark.common.text.Printable;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Why a call or one of its records has failed. The message is for the client, and names cause and remedy. */
public final class RestError extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private static final int THROTTLED = 429;
    private static final int UNAVAILABLE = 503;
    private static final int IN_DOUBT = 504;
    private static final int MAX_MESSAGE_CHARS = 2_000;
    private static final int BRIEF_CHARS = 400;

    private final int status;
    private final int code;
    private final long retryAfterMs;

    /** The code is Confluent's where it has one, and otherwise the status. */
    public RestError(int status, int code, String message) {
        this(status, code, message, 0);
    }

    private RestError(int status, int code, String message, long retryAfterMs) {
        super(Printable.of(message, MAX_MESSAGE_CHARS), null, false, false);
        this.status = status;
        this.code = code;
        this.retryAfterMs = retryAfterMs;
    }

    public static RestError malformed(String message) {
        return new RestError(400, 400, message);
    }

    public static RestError forbidden(String message) {
        return new RestError(403, 40301, message);
    }

    public static RestError tooLarge(String message) {
        return new RestError(413, 413, message);
    }

    public static RestError invalid(String message) {
        return new RestError(422, 422, message);
    }

    public static RestError throttled(long delayMs) {
        return new RestError(THROTTLED, THROTTLED,
                "You have exceeded your quota; try again in " + delayMs + " ms.", delayMs);
    }

    public static RestError unsupported(String message) {
        return new RestError(501, 501, message);
    }

    /** Returns the error of something that has had no effect, and may succeed later. */
    public static RestError unavailable(String message) {
        return new RestError(UNAVAILABLE, 50003, message);
    }

    /** Returns the error of something that may have had its effect. */
    public static RestError inDoubt(String message) {
        return new RestError(IN_DOUBT, IN_DOUBT, message + " The outcome is unknown.");
    }

    /** Translates a broker's error, with the broker's own message if it has sent one. */
    public static RestError of(Errors error, @Nullable String detail) {
        String message = (detail == null || detail.isEmpty() ? error.message() : detail) + " (" + error + ")";
        return switch (error) {
            case TOPIC_AUTHORIZATION_FAILED, GROUP_AUTHORIZATION_FAILED, CLUSTER_AUTHORIZATION_FAILED ->
                forbidden(message);
            case MESSAGE_TOO_LARGE, RECORD_LIST_TOO_LARGE -> tooLarge(message);
            case INVALID_RECORD, INVALID_TIMESTAMP, INVALID_TOPIC_EXCEPTION, INVALID_REQUEST,
                    INVALID_GROUP_ID,
                    POLICY_VIOLATION ->
                invalid(message);
            case GROUP_ID_NOT_FOUND -> new RestError(409, 409, message);
            case REQUEST_TIMED_OUT, NOT_ENOUGH_REPLICAS_AFTER_APPEND, KAFKA_STORAGE_ERROR -> inDoubt(message);
            case UNSUPPORTED_VERSION -> unsupported(message);
            case GROUP_MAX_SIZE_REACHED -> unavailable(message);
            default -> RetryPolicy.isRetriable(error) ? unavailable(message)
                    : new RestError(500, 50002, message);
        };
    }

    /** Throws a broker's error, unless the code is that of none. */
    public static void check(short errorCode, @Nullable String detail) {
        if (errorCode != Errors.NONE.code())
            throw of(Errors.forCode(errorCode), detail);
    }

    /** Returns the error with which a stage has failed; logs an unexpected one. */
    public static RestError of(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (cause instanceof RestError error)
            return error;
        if (cause instanceof RejectedExecutionException)
            return inDoubt("This node is overloaded or stopping.");
        OutOfMemory.escalate(failure);
        LoggerFactory.getLogger(RestError.class).error("Unexpected error in an HTTP call for records",
                failure);
        return new RestError(500, 500, "The request has failed; the node's log has the reason.");
    }

    /** Returns the same error after some words that tell where it has occurred. */
    public RestError at(String place) {
        return new RestError(status, code, place + ": " + message(), retryAfterMs);
    }

    public int status() {
        return status;
    }

    public int code() {
        return code;
    }

    public String message() {
        return String.valueOf(getMessage());
    }

    /** Returns the beginning of the message, for a reply that repeats it for thousands of records. */
    public String brief() {
        return Printable.of(message(), BRIEF_CHARS);
    }

    /** Returns the delay of a quota; 0 for other errors. */
    public long retryAfterMs() {
        return retryAfterMs;
    }

    public boolean isInDoubt() {
        return status == IN_DOUBT;
    }

    /** Whether the same request may succeed later. */
    public boolean isTemporary() {
        return status == THROTTLED || status == UNAVAILABLE || status == IN_DOUBT;
    }
}
