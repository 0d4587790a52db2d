package io.tidemark.broker.quota;

import io.netty.util.AttributeKey;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.RequestHandler;
import io.tidemark.broker.net.ClientConnection;
import io.tidemark.common.config.PluginLoader;
import io.tidemark.common.config.key.MetricKeys;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.plugin.PluginPool;
import io.tidemark.common.port.Clock;
import io.tidemark.common.quota.ClientLimits.ClientLimit;
import io.tidemark.common.quota.MeteredClients;
import io.tidemark.common.quota.QuotaKind;
import java.io.IOException;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.server.quota.ClientQuotaCallback;
import org.jspecify.annotations.Nullable;

/**
 * A {@code client.quota.callback.class} (KIP-257). It is asked for the limits of a connection on its own threads, at the
 * first request and then at most once per {@link #MAX_AGE_MS}. Safe on any thread.
 */
public final class QuotaPlugin implements AutoCloseable {
    static final long MAX_AGE_MS = 1_000;

    private static final AttributeKey<PluginLimits> LIMITS = AttributeKey
            .valueOf(PluginLimits.class.getName());

    private record PluginLimits(String clientId, long atMs, Map<QuotaKind, ClientLimit> byKind) {}

    private final ClientQuotaCallback callback;
    private final PluginPool pool;
    private final QuotaPluginUpdates updates;
    private final Supplier<ClusterImage> images;
    private final Clock clock;

    private QuotaPlugin(PluginLoader loader, String className, Supplier<ClusterImage> images)
            throws IOException {
        pool = loader.newPool("quota", PluginLoader.REQUEST_THREADS);
        callback = loader.create(pool, MetricKeys.CLIENT_QUOTA_CALLBACK_CLASS, className,
                ClientQuotaCallback.class);
        updates = new QuotaPluginUpdates(callback, images, loader.config().listeners().interBroker());
        this.images = images;
        clock = loader.clock();
    }

    /** Creates the plug-in, if the file names one. */
    public static Optional<QuotaPlugin> start(PluginLoader loader, Supplier<ClusterImage> images)
            throws IOException {
        Optional<String> className = loader.config().get(MetricKeys.CLIENT_QUOTA_CALLBACK_CLASS);
        return className.isEmpty() ? Optional.empty()
                : Optional.of(new QuotaPlugin(loader, className.get(), images));
    }

    /** Returns a stage that passes a request on once its limits are known, and closes the connection if they are not. */
    <Q extends ApiMessage, R extends ApiMessage> RequestHandler<Q, R> before(RequestHandler<Q, R> next,
            Predicate<ApiRequest<Q>> isExempt) {
        return (request, responder) -> {
            ClientConnection connection = request.connection();
            String clientId = Objects.requireNonNullElse(request.clientId(), "");
            if (isCurrent(connection.attribute(LIMITS).get(), clientId) || isExempt.test(request)) {
                next.handle(request, responder);
                return;
            }
            KafkaPrincipal principal = request.principal();
            pool.callFor(principal.getName(), connection.shard(), () -> ask(principal, clientId),
                    connection.hold(responder, answer -> answer.ifPresentOrElse(limits -> {
                        connection.attribute(LIMITS).set(limits);
                        next.handle(request, responder);
                    }, responder::closeConnection)));
        };
    }

    private boolean isCurrent(@Nullable PluginLimits known, String clientId) {
        return known != null && known.clientId().equals(clientId)
                && clock.monotonicMs() - known.atMs() < MAX_AGE_MS;
    }

    /** Returns the limit of a request that has passed the stage; null if it has none. */
    @Nullable
    ClientLimit find(QuotaKind kind, ApiRequest<?> request) {
        PluginLimits known = request.connection().attribute(LIMITS).get();
        return known == null ? null : known.byKind().get(kind);
    }

    QuotaRule<ApiMessage, ApiMessage> mutations() {
        return new RequestedMutations(images);
    }

    private PluginLimits ask(KafkaPrincipal principal, String clientId) {
        updates.deliver();
        Map<QuotaKind, ClientLimit> byKind = new EnumMap<>(QuotaKind.class);
        QuotaPluginUpdates.TYPES.forEach((kind, type) -> {
            // The limit is read in any case, but a plug-in may use this call to apply its changes.
            callback.quotaResetRequired(type);
            Map<String, String> tags = callback.quotaMetricTags(type, principal, clientId);
            Double limit = callback.quotaLimit(type, tags);
            if (limit == null || limit >= Long.MAX_VALUE)
                return;
            if (limit.isNaN() || limit <= 0)
                throw new IllegalStateException(
                        "The " + type + " quota of " + tags + " is " + limit + ", but must be positive");
            byKind.put(kind,
                    new ClientLimit(limit, new MeteredClients(new TreeMap<>(tags).toString(), ""), false));
        });
        return new PluginLimits(clientId, clock.monotonicMs(), byKind);
    }

    @Override
    public void close() {
        pool.close(callback::close);
    }
}
