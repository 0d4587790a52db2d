package io.tidemark.broker.authentication;

import io.tidemark.common.sasl.LoginProgress;
import io.tidemark.common.sasl.LoginThreads;
import io.tidemark.common.sasl.Objection;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.ApiMessage;

/** What is to be done about a request or token of a client that logs in. */
public sealed interface AuthenticationStep {
    /** The request's own handler responds; {@link ConnectionAuthentication#onApiVersions} gets to know how. */
    record PassOn() implements AuthenticationStep {}

    /** The client gets this response. */
    record Respond(ApiMessage response) implements AuthenticationStep {}

    /**
     * A token is to be evaluated, and the result passed to {@link ConnectionAuthentication#onProgress}.
     *
     * @param isSlow whether that may take long, so that it must not run on a shard
     * @param threads where it must run if it may block
     */
    record Evaluate(Supplier<LoginProgress> evaluation, boolean isSlow,
            Optional<LoginThreads> threads) implements AuthenticationStep {}

    /**
     * The connection is to be closed after the delay for failures.
     *
     * @param response what the client gets before that
     * @param objection the reason for the operator
     */
    record Refuse(Optional<ApiMessage> response, Objection objection) implements AuthenticationStep {}
}
