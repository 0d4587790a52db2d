package io.tidemark.broker.group.api;

import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.AuditRule;
import io.tidemark.broker.api.ErrorResponses;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.common.metadata.image.KnownFeatures;
import java.util.Optional;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** Passes requests on only if the level of {@code share.version} permits share groups. */
record IfShareGroupsEnabled<Q extends ApiMessage, R extends ApiMessage>(ApiHandler<Q, R> handler,
        MetadataCache images) implements ApiHandler<Q, R> {
    @Override
    public ApiKeys key() {
        return handler.key();
    }

    @Override
    public AccessRule<Q, ? extends R> accessRule() {
        return handler.accessRule();
    }

    @Override
    public Optional<AuditRule<Q>> auditRule() {
        return handler.auditRule();
    }

    @Override
    @SuppressWarnings("unchecked") // A key has one type of response.
    public void handle(ApiRequest<Q> request, Responder<R> responder) {
        if (KnownFeatures.hasShareGroups(images.get()))
            handler.handle(request, responder);
        else
            responder.respond((R) ErrorResponses.of(key(), request.version(), request.body(),
                    Errors.UNSUPPORTED_VERSION, Errors.UNSUPPORTED_VERSION.message()));
    }
}
