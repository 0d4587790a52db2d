package io.tidemark.broker.quota;

import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.RequestHandler;
import io.tidemark.broker.net.ForwardingResponder;
import io.tidemark.broker.net.Responder;
import io.tidemark.common.port.Clock;
import io.tidemark.common.quota.QuotaKind;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/** A handler behind the quotas. Immutable. */
final class ThrottledHandler<Q extends ApiMessage, R extends ApiMessage> implements RequestHandler<Q, R> {
    private final RequestHandler<Q, R> handler;
    private final RequestQuotas quotas;
    private final Clock clock;
    private final Predicate<ApiRequest<Q>> isExempt;
    private final @Nullable QuotaKind kind;
    private final QuotaRule<Q, R> rule;

    /**
     * @param kind the quota that the requests count towards besides that on request time; null for none
     * @param rule how they do
     */
    ThrottledHandler(RequestHandler<Q, R> handler, RequestQuotas quotas, Clock clock,
            Predicate<ApiRequest<Q>> isExempt, @Nullable QuotaKind kind,
            QuotaRule<Q, R> rule) {
        this.handler = handler;
        this.quotas = quotas;
        this.clock = clock;
        this.isExempt = isExempt;
        this.kind = kind;
        this.rule = rule;
    }

    @Override
    public void handle(ApiRequest<Q> request, Responder<R> responder) {
        if (quotas.isUnlimited() || isExempt.test(request)) {
            handler.handle(request, responder);
            return;
        }
        MeteredLimit own = kind == null ? null : quotas.find(kind, request);
        MeteredLimit time = quotas.find(QuotaKind.REQUEST_TIME, request);
        if (own == null && time == null)
            handler.handle(request, responder);
        else
            new ChargedRequest(request, responder, own, time).handle();
    }

    /** A request of a client with a limit. Owned by the connection's shard. */
    private final class ChargedRequest implements ForwardingResponder<R> {
        private final ApiRequest<Q> request;
        private final Responder<R> responder;
        private final @Nullable MeteredLimit own;
        private final @Nullable MeteredLimit time;

        /** The delay for the request itself; the connection is muted already. */
        private long requestDelayMs;

        /** When the work began that is not charged yet. */
        private long chargedNanos;

        /** The work before the response that is not charged yet. */
        private long workNanos;
        private boolean isHandling;

        ChargedRequest(ApiRequest<Q> request, Responder<R> responder, @Nullable MeteredLimit own,
                @Nullable MeteredLimit time) {
            this.request = request;
            this.responder = responder;
            this.own = own;
            this.time = time;
        }

        void handle() {
            if (own != null)
                requestDelayMs = rule.onRequest(request, own);
            if (requestDelayMs > 0)
                request.connection().muteFor(requestDelayMs, isForgiven());
            chargedNanos = clock.monotonicNanos();
            isHandling = true;
            handler.handle(request, this);
            isHandling = false;
            workNanos = clock.monotonicNanos() - chargedNanos;
        }

        @Override
        public void respond(R response) {
            request.connection().shard().dispatch(() -> send(response), () -> responder.respond(response));
        }

        private void send(R response) {
            long delayMs = own == null ? 0 : rule.onResponse(request, response, own);
            if (time != null)
                delayMs = Math.max(delayMs, time.charge(work()));
            if (delayMs > 0)
                request.connection().muteFor(delayMs, isForgiven());
            if (delayMs > 0 || requestDelayMs > 0)
                ThrottleTime.set(response, Math.max(delayMs, requestDelayMs));
            long sendingNanos = clock.monotonicNanos();
            responder.respond(response);
            if (time != null)
                time.add(clock.monotonicNanos() - sendingNanos);
        }

        /** Does not refer to the request, which a mute would keep in memory. Delays for request time are short. */
        private BooleanSupplier isForgiven() {
            return own == null ? () -> false : own.meter()::isForgiven;
        }

        /** Returns the time that the shard has worked for the request. */
        private long work() {
            return isHandling ? clock.monotonicNanos() - chargedNanos : workNanos;
        }

        @Override
        public Responder<R> responder() {
            return responder;
        }
    }
}
