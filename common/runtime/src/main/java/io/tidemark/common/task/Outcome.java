package io.tidemark.common.task;

import java.util.function.Function;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.protocol.Errors;

/**
 * The outcome of a request to the controllers, on each layer that the request passes. Only one that was not done may be
 * sent again, if it {@link NotDone#isRetriable is retriable}; one with an unknown outcome could be done twice.
 *
 * @param <R> the type of the response
 */
public sealed interface Outcome<R> {
    /** The request was handled, and what it changed is committed. */
    record Answered<R>(R response) implements Outcome<R> {}

    /**
     * The request has changed nothing and never will.
     *
     * @param error the error code for the client
     * @param reason a sentence, for the client and the log
     */
    record NotDone<R>(Errors error, String reason) implements Outcome<R> {
        /** The request could not be handled in time, whatever it contains. */
        public NotDone(String reason) {
            this(Errors.REQUEST_TIMED_OUT, reason);
        }

        /** Returns whether the same request may succeed later; Kafka defines that for each error code. */
        public boolean isRetriable() {
            return error.exception() instanceof RetriableException;
        }
    }

    /**
     * The request may have been done, or may still be.
     *
     * @param error the error code for the client
     * @param reason a sentence, for the client and the log
     */
    record Unknown<R>(Errors error, String reason) implements Outcome<R> {
        /** No response arrived. */
        public Unknown(String reason) {
            this(Errors.REQUEST_TIMED_OUT, reason);
        }
    }

    /** Converts the response, if there is one. */
    default <S> Outcome<S> map(Function<? super R, ? extends S> conversion) {
        return flatMap(response -> new Answered<>(conversion.apply(response)));
    }

    /** Evaluates the response, if there is one, which may show that the request was not done after all. */
    default <S> Outcome<S> flatMap(Function<? super R, Outcome<S>> evaluation) {
        return switch (this) {
            case Answered<R>(R response) -> evaluation.apply(response);
            case NotDone<R>(Errors error, String reason) -> new NotDone<>(error, reason);
            case Unknown<R>(Errors error, String reason) -> new Unknown<>(error, reason);
        };
    }
}
