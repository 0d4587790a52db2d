package io.tidemark.broker.access;

import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.ApiMessage;

/** An API that only brokers use: it needs ClusterAction, and is exempt from quotas. */
public interface InterBrokerApi<Q extends ApiMessage, R extends ApiMessage> extends ApiHandler<Q, R> {
    @Override
    default AccessRule<Q, R> accessRule() {
        return new ClusterRight<>(AclOperation.CLUSTER_ACTION);
    }

    @Override
    default boolean isInterBroker(ApiRequest<Q> request) {
        return true;
    }
}
