package io.tidemark.broker.console.link;

import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.network.ChannelState;

/** A failure that no retry would mend, with a message for the user. Kafka's clients give up only on its superclass. */
public final class LinkRefusal extends AuthenticationException {
    private static final long serialVersionUID = 1L;

    LinkRefusal(String message) {
        super(message);
    }

    /** Returns the state of a connection that makes a client fail with a refusal. */
    static ChannelState asChannelState(String message) {
        return new ChannelState(ChannelState.State.AUTHENTICATION_FAILED, new LinkRefusal(message), null);
    }
}
