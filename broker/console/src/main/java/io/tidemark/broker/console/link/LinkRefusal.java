package io.tidemark.broker.console.link;

import org.apache.kafka.common.errors.AuthenticationException;

/** A failure that no retry would mend, with a message for the user. Kafka's clients give up only on its superclass. */
public final class LinkRefusal extends AuthenticationException {
    private static final long serialVersionUID = 1L;

    LinkRefusal(Exception cause) {
        super(cause.getMessage(), cause);
    }

    LinkRefusal(String message) {
        super(message);
    }
}
