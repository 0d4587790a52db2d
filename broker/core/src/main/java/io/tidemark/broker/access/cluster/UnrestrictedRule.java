package io.tidemark.broker.access.cluster;

import io.tidemark.broker.access.AccessDecision;
import io.tidemark.broker.access.AccessRule;
import io.tidemark.broker.access.ClientAccess;
import io.tidemark.broker.api.ApiRequest;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/** The rule of a key that every client may use. */
record UnrestrictedRule(ApiKeys key) implements AccessRule<ApiMessage, ApiMessage> {
    @Override
    public AccessDecision<ApiMessage, ApiMessage> admit(ApiRequest<ApiMessage> request, ClientAccess access) {
        return new AccessDecision.Granted<>();
    }
}
