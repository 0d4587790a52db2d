package io.tidemark.broker.api;

import io.tidemark.broker.net.Responder;
import java.util.Optional;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/** The handler of a key that needs no class of its own, put together from its parts. Serves all versions. */
public final class ComposedApi<Q extends ApiMessage, R extends ApiMessage> implements ApiHandler<Q, R> {
    private final ApiKeys key;
    private final AccessRule<Q, ? extends R> rule;
    private final Optional<AuditRule<Q>> audit;
    private final RequestHandler<Q, R> handler;

    public ComposedApi(ApiKeys key, AccessRule<Q, ? extends R> rule, Optional<AuditRule<Q>> audit,
            RequestHandler<Q, R> handler) {
        this.key = key;
        this.rule = rule;
        this.audit = audit;
        this.handler = handler;
    }

    /** Returns the handler of a key that needs no right, and is not audited. */
    public static <Q extends ApiMessage, R extends ApiMessage> ApiHandler<Q, R> unrestricted(ApiKeys key,
            RequestHandler<Q, R> handler) {
        return new ComposedApi<>(key, AccessRule.<Q, R>unrestricted(), Optional.empty(), handler);
    }

    @Override
    public ApiKeys key() {
        return key;
    }

    @Override
    public AccessRule<Q, ? extends R> accessRule() {
        return rule;
    }

    @Override
    public Optional<AuditRule<Q>> auditRule() {
        return audit;
    }

    @Override
    public void handle(ApiRequest<Q> request, Responder<R> responder) {
        handler.handle(request, responder);
    }
}
