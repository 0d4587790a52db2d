package io.tidemark.testing.model.broker;

import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * The responses that a broker sends after one input.
 *
 * @param fetched null unless the input was a fetch
 */
public record BrokerOutput(@Nullable FetchAnswer fetched, List<WriteAnswer> writes) {
    static final BrokerOutput NONE = new BrokerOutput(null, List.of());

    /** The response to a producer. */
    public record WriteAnswer(char value, Errors error, long offset) {}
}
