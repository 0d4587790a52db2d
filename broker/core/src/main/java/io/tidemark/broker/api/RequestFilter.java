package io.tidemark.broker.api;

import org.apache.kafka.common.protocol.ApiMessage;

/** A stage that requests pass on their way to a handler, such as access control or quotas. */
public interface RequestFilter {
    /** Returns this stage for one API, which passes requests on to {@code next}. Called once for each API. */
    <Q extends ApiMessage, R extends ApiMessage> RequestHandler<Q, R> before(ApiHandler<Q, R> api,
            RequestHandler<Q, R> next);

    /** Returns one stage in which requests pass this filter and then the other. */
    default RequestFilter andThen(RequestFilter second) {
        return new RequestFilter() {
            @Override
            public <Q extends ApiMessage, R extends ApiMessage> RequestHandler<Q, R> before(
                    ApiHandler<Q, R> api,
                    RequestHandler<Q, R> next) {
                return RequestFilter.this.before(api, second.before(api, next));
            }
        };
    }
}
