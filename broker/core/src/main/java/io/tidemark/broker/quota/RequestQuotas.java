package io.tidemark.broker.quota;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.RequestFilter;
import io.tidemark.broker.api.RequestHandler;
import io.tidemark.common.metadata.image.QuotasImage;
import io.tidemark.common.port.Clock;
import io.tidemark.common.quota.ClientLimits;
import io.tidemark.common.quota.ClientLimits.ClientLimit;
import io.tidemark.common.quota.MeteredClients;
import io.tidemark.common.quota.QuotaKind;
import io.tidemark.common.quota.RateWindows;
import io.tidemark.common.quota.ThrottledUsage;
import io.tidemark.common.quota.UsageMeters;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.jspecify.annotations.Nullable;

/** The quotas of users and client ids on this broker. Safe on any thread. */
public final class RequestQuotas {
    /** The time per second that one percent of {@code request_percentage} allows. */
    private static final double NANOS_PER_PERCENT = TimeUnit.SECONDS.toNanos(1) / 100.0;

    /** Receives the clients that are throttled. */
    @FunctionalInterface
    public interface ThrottledClientConsumer {
        void accept(QuotaKind kind, MeteredClients clients, ThrottledUsage usage);
    }

    private final Clock clock;
    private final @Nullable QuotaPlugin plugin;
    private final Map<QuotaKind, UsageMeters<MeteredClients>> meters = new EnumMap<>(QuotaKind.class);

    /** The limits of the newest metadata, by kind; empty if there are none. Never changed, only replaced. */
    private volatile Map<QuotaKind, ClientLimits> limits = Map.of();

    /**
     * @param windows that rates are taken over
     * @param plugin decides on the limits, instead of the metadata
     */
    public RequestQuotas(RateWindows windows, Clock clock, @Nullable QuotaPlugin plugin) {
        this.plugin = plugin;
        this.clock = clock;
        long nowMs = clock.monotonicMs();
        meters.put(QuotaKind.PRODUCED_BYTES, new UsageMeters<>(windows, Integer.MAX_VALUE, nowMs));
        meters.put(QuotaKind.CONSUMED_BYTES, new UsageMeters<>(windows, Integer.MAX_VALUE, nowMs));
        meters.put(QuotaKind.REQUEST_TIME, new UsageMeters<>(windows, windows.lengthMs(), nowMs));
        meters.put(QuotaKind.MUTATIONS, new UsageMeters<>(windows, Integer.MAX_VALUE, nowMs));
    }

    /** Replaces all limits. The usage so far counts towards the new ones, except those that were raised. */
    public void limit(QuotasImage quotas) {
        Map<QuotaKind, ClientLimits> newest = new EnumMap<>(QuotaKind.class);
        for (QuotaKind kind : meters.keySet()) {
            ClientLimits ofKind = ClientLimits.of(quotas, kind);
            if (!ofKind.isEmpty())
                newest.put(kind, ofKind);
        }
        Map<QuotaKind, ClientLimits> before = limits;
        limits = newest.isEmpty() ? Map.of() : newest;
        before.forEach((kind, was) -> forgive(kind, was, newest.get(kind)));
    }

    private void forgive(QuotaKind kind, ClientLimits before, @Nullable ClientLimits now) {
        Objects.requireNonNull(meters.get(kind))
                .forgive(clients -> now == null || now.isRelaxedSince(before, clients),
                        clock.monotonicMs());
    }

    /** Counts bytes that a client reads without a fetch, by the stored quotas; returns whether it has to pause. */
    public boolean chargeRead(KafkaPrincipal user, String clientId, long bytes) {
        ClientLimits all = limits.get(QuotaKind.CONSUMED_BYTES);
        ClientLimit limit = all == null ? null : all.find(user.getName(), clientId);
        long nowMs = clock.monotonicMs();
        return limit != null && Objects.requireNonNull(meters.get(QuotaKind.CONSUMED_BYTES))
                .of(limit.clients(), limit.isByName(), nowMs).charge(bytes, limit.value(), nowMs) > 0;
    }

    /** Returns whether nobody has a limit. */
    boolean isUnlimited() {
        return plugin == null && limits.isEmpty();
    }

    /** Returns the limit that applies to a client; null if there is none. */
    @Nullable
    MeteredLimit find(QuotaKind kind, ApiRequest<?> request) {
        ClientLimit limit = plugin == null ? stored(kind, request) : plugin.find(kind, request);
        UsageMeters<MeteredClients> ofClients = meters.get(kind);
        if (limit == null || ofClients == null)
            return null;
        double perSecond = kind == QuotaKind.REQUEST_TIME ? limit.value() * NANOS_PER_PERCENT : limit.value();
        return new MeteredLimit(perSecond,
                ofClients.of(limit.clients(), limit.isByName(), clock.monotonicMs()), clock);
    }

    /**
     * Returns the stage that applies the quotas before and after a handler.
     *
     * @param isBroker whether the sender has the rights of a broker; any client can send the requests of one
     */
    public RequestFilter filter(Predicate<ApiRequest<?>> isBroker) {
        return new RequestFilter() {
            @Override
            public <Q extends ApiMessage, R extends ApiMessage> RequestHandler<Q, R> before(
                    ApiHandler<Q, R> api, RequestHandler<Q, R> next) {
                Predicate<ApiRequest<Q>> isExempt = request -> api.isInterBroker(request)
                        && isBroker.test(request);
                RequestHandler<Q, R> throttled = new ThrottledHandler<>(next, RequestQuotas.this, clock,
                        isExempt, kind(api.key()), rule(api.key()));
                return plugin == null ? throttled : plugin.before(throttled, isExempt);
            }
        };
    }

    private @Nullable ClientLimit stored(QuotaKind kind, ApiRequest<?> request) {
        ClientLimits ofKind = limits.get(kind);
        return ofKind == null ? null : ofKind.find(request.principal().getName(),
                Objects.requireNonNullElse(request.clientId(), ""));
    }

    private static @Nullable QuotaKind kind(ApiKeys key) {
        return switch (key) {
            case PRODUCE -> QuotaKind.PRODUCED_BYTES;
            case FETCH, SHARE_FETCH -> QuotaKind.CONSUMED_BYTES;
            case CREATE_TOPICS, CREATE_PARTITIONS, DELETE_TOPICS -> QuotaKind.MUTATIONS;
            default -> null;
        };
    }

    @SuppressWarnings("unchecked") // A key has one type of request, and one of response.
    private <Q extends ApiMessage, R extends ApiMessage> QuotaRule<Q, R> rule(ApiKeys key) {
        return (QuotaRule<Q, R>) switch (key) {
            case PRODUCE -> new ProducedBytes();
            case FETCH -> new ConsumedBytes();
            case SHARE_FETCH -> new ShareFetchBytes();
            default -> plugin == null ? new ControllerMutations() : plugin.mutations();
        };
    }

    /** Forgets clients that were not seen for an hour. */
    public void forgetUnused() {
        long nowMs = clock.monotonicMs();
        meters.values().forEach(each -> each.forgetUnused(nowMs));
    }

    /** Passes on all clients that are throttled. */
    public void forEachThrottled(ThrottledClientConsumer action) {
        long nowMs = clock.monotonicMs();
        meters.forEach((kind, ofClients) -> ofClients.forEachThrottled(nowMs,
                (clients, usage) -> action.accept(kind, clients,
                        kind == QuotaKind.REQUEST_TIME ? inPercent(usage) : usage)));
    }

    private static ThrottledUsage inPercent(ThrottledUsage usage) {
        return new ThrottledUsage(usage.limit() / NANOS_PER_PERCENT, usage.perSecond() / NANOS_PER_PERCENT,
                usage.delayMs(), usage.sinceMs());
    }

    /** Applies the delay that the active controller has computed for a client that creates or deletes partitions. */
    private static final class ControllerMutations implements QuotaRule<ApiMessage, ApiMessage> {
        @Override
        public long onResponse(ApiRequest<ApiMessage> request, ApiMessage response, MeteredLimit limit) {
            int delayMs = ThrottleTime.of(response);
            if (delayMs > 0)
                limit.delayed(delayMs);
            return delayMs;
        }
    }

    /** Counts the bytes of Produce requests, which are appended in any case. */
    private static final class ProducedBytes implements QuotaRule<ProduceRequestData, ProduceResponseData> {
        @Override
        public long onRequest(ApiRequest<ProduceRequestData> request, MeteredLimit limit) {
            return limit.charge(bytes(request));
        }

        private static int bytes(ApiRequest<ProduceRequestData> request) {
            ObjectSerializationCache cache = new ObjectSerializationCache();
            short headerVersion = ApiKeys.PRODUCE.requestHeaderVersion(request.version());
            return request.header().size(cache, headerVersion)
                    + request.body().size(cache, request.version());
        }
    }

    /**
     * Counts the bytes of ShareFetch responses with records. Such records are locked, and their delivery is counted: to drop
     * them, or to delay their acknowledgement, would let them reach the delivery limit. So the delay comes with the next
     * fetch, whose acknowledgements are applied, and which acquires nothing.
     */
    private static final class ShareFetchBytes
            implements
                QuotaRule<ShareFetchRequestData, ShareFetchResponseData> {
        @Override
        public long onRequest(ApiRequest<ShareFetchRequestData> request, MeteredLimit limit) {
            ShareFetchRequestData body = request.body();
            // For example a request that renews locks, which must not be delayed.
            if (body.maxBytes() <= 0 || body.maxRecords() <= 0)
                return 0;
            long delayMs = limit.charge(0);
            if (delayMs > 0)
                body.setMaxBytes(0).setMaxWaitMs(0);
            else
                body.setMaxBytes((int) Math.min(body.maxBytes(), Math.ceil(limit.perSecond())));
            return delayMs;
        }

        @Override
        public long onResponse(ApiRequest<ShareFetchRequestData> request, ShareFetchResponseData response,
                MeteredLimit limit) {
            if (response.responses().stream().flatMap(each -> each.partitions().stream())
                    .anyMatch(each -> !each.acquiredRecords().isEmpty()))
                limit.charge(response.size(new ObjectSerializationCache(), request.version()));
            return 0;
        }
    }
}
