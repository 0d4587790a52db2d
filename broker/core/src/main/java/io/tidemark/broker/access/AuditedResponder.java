package io.tidemark.broker.access;

import io.tidemark.broker.api.AuditDraft;
import io.tidemark.broker.net.ForwardingResponder;
import io.tidemark.broker.net.Responder;
import io.tidemark.common.audit.AuditEntry.Result;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * Records the changes of a request with their outcomes, before the client gets its response.
 *
 * @param requested the changes that the request names
 * @param completed returns those that only the response names
 */
record AuditedResponder<R extends ApiMessage>(Responder<R> responder, List<AuditDraft> requested,
        Function<R, Stream<AuditDraft>> completed,
        Consumer<AuditDraft> audit) implements ForwardingResponder<R> {
    static final String NO_RESPONSE = "The request got no response.";

    @Override
    public void respond(R response) {
        ResponseOutcomes.apply(requested, response).forEach(audit);
        completed.apply(response).forEach(audit);
        responder.respond(response);
    }

    @Override
    public void respondNothing() {
        recordUnknown();
        responder.respondNothing();
    }

    @Override
    public void closeConnection() {
        recordUnknown();
        responder.closeConnection();
    }

    private void recordUnknown() {
        requested.forEach(each -> audit.accept(each.withOutcome(Result.UNKNOWN, NO_RESPONSE)));
    }
}
