package io.tidemark.controller.decision;

import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;

/**
 * The reason why a request is refused.
 *
 * @param error the error code of the response
 * @param why a sentence for the client
 */
public record Refusal(Errors error, String why) {
    public Refusal {
        if (error == Errors.NONE)
            throw new IllegalArgumentException("a refusal has an error: " + why);
    }

    /** Returns a refusal as the result of a check. */
    public static Optional<Refusal> refused(Errors error, String why) {
        return Optional.of(new Refusal(error, why));
    }
}
