package io.tidemark.controller.call;

import io.tidemark.common.task.Outcome;
import org.apache.kafka.common.protocol.Errors;

/** Interprets the status in a controller's response. */
public final class CallOutcomes {
    private CallOutcomes() {}

    /** Returns the outcome of a call: the response if it was answered, or else the controller's complaint. */
    public static <R> Outcome<R> of(CallStatus status, R response, String complaint) {
        return switch (status) {
            case ANSWERED -> new Outcome.Answered<>(response);
            case NOT_ACTIVE -> new Outcome.NotDone<>(Errors.NOT_CONTROLLER, complaint);
            case OVERLOADED -> new Outcome.NotDone<>(complaint);
            case UNREADABLE, REFUSED -> new Outcome.NotDone<>(Errors.INVALID_REQUEST, complaint);
            case OUTCOME_UNKNOWN -> new Outcome.Unknown<>(complaint);
            case CALL_STATUS_UNSPECIFIED, UNRECOGNIZED ->
                new Outcome.Unknown<>("the controller responded with the status " + status);
        };
    }
}
