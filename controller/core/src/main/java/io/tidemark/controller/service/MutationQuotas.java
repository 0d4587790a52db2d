package io.tidemark.controller.service;

import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.MetricKeys;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.QuotasImage;
import io.tidemark.common.quota.ClientLimits;
import io.tidemark.common.quota.ClientLimits.ClientLimit;
import io.tidemark.common.quota.MeteredClients;
import io.tidemark.common.quota.QuotaKind;
import io.tidemark.controller.decision.ControllerResult;
import io.tidemark.controller.decision.Decision;
import io.tidemark.controller.decision.DecisionContext;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.metrics.MetricConfig;
import org.apache.kafka.common.metrics.Quota;
import org.apache.kafka.common.metrics.stats.TokenBucket;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * Applies the quotas on the partitions that clients create and delete (KIP-599). They count on the active controller,
 * since only it knows how many partitions a request comes to, and a client could use the quota of each broker
 * otherwise. A new active controller begins with full quotas. Confined to the controller's shard.
 */
final class MutationQuotas {
    /** The most clients with a token bucket of their own; above that, the one that was used longest ago is dropped. */
    static final int MAX_CLIENTS = 10_000;

    /** From these versions on, a client understands that a part of its request is refused. */
    private static final short STRICT_CREATE_TOPICS = 6;
    private static final short STRICT_CREATE_PARTITIONS = 3;
    private static final short STRICT_DELETE_TOPICS = 5;

    private final Map<MeteredClients, TokenBucket> buckets = new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<MeteredClients, TokenBucket> eldest) {
            return size() > MAX_CLIENTS;
        }
    };
    private @Nullable QuotasImage known;
    private ClientLimits limits = ClientLimits.of(ClusterImage.EMPTY.quotas(), QuotaKind.MUTATIONS);
    private long newestMs;

    /** Decides a request within the quota of its client. */
    ControllerResult<ApiMessage> decide(ForwardedRequest request, ApiMessage body,
            Decision<ApiMessage, ApiMessage> decision, ClusterImage image, DecisionContext context) {
        ForwardingClient client = request.client();
        ClientLimit limit = client == null || !isCounted(body) ? null
                : limits(image.quotas()).find(client.user(), client.clientId());
        if (limit == null)
            return decision.decide(image, body, context);
        // The bucket would lose tokens if the machine's clock jumped back.
        newestMs = Math.max(newestMs, context.nowMs());
        ClientPartitionQuota quota = new ClientPartitionQuota(
                buckets.computeIfAbsent(limit.clients(), _ -> new TokenBucket()),
                config(limit.value(), context.config()), newestMs, isStrict(request.version(), body));
        ControllerResult<ApiMessage> result = decision.decide(image, body, context.with(quota));
        setDelay(result.response(), quota.delayMs());
        return result;
    }

    @SuppressWarnings("ReferenceEquality") // The metadata that did not change is the same object.
    private ClientLimits limits(QuotasImage newest) {
        if (newest == known)
            return limits;
        ClientLimits before = limits;
        limits = ClientLimits.of(newest, QuotaKind.MUTATIONS);
        known = newest;
        // A limit that was raised does not keep the debt of the former one.
        buckets.keySet().removeIf(clients -> limits.isRelaxedSince(before, clients));
        return limits;
    }

    private static MetricConfig config(double perSecond, NodeConfig config) {
        return new MetricConfig().quota(Quota.upperBound(perSecond))
                .samples(config.get(MetricKeys.CONTROLLER_QUOTA_WINDOW_NUM))
                .timeWindow(config.get(MetricKeys.CONTROLLER_QUOTA_WINDOW_SIZE_SECONDS), TimeUnit.SECONDS);
    }

    private static boolean isCounted(ApiMessage body) {
        return switch (body) {
            case CreateTopicsRequestData request -> !request.validateOnly();
            case CreatePartitionsRequestData request -> !request.validateOnly();
            case DeleteTopicsRequestData _ -> true;
            default -> false;
        };
    }

    private static boolean isStrict(short version, ApiMessage body) {
        return version >= switch (body) {
            case CreateTopicsRequestData _ -> STRICT_CREATE_TOPICS;
            case CreatePartitionsRequestData _ -> STRICT_CREATE_PARTITIONS;
            default -> STRICT_DELETE_TOPICS;
        };
    }

    private static void setDelay(ApiMessage response, int delayMs) {
        switch (response) {
            case CreateTopicsResponseData created -> created.setThrottleTimeMs(delayMs);
            case CreatePartitionsResponseData created -> created.setThrottleTimeMs(delayMs);
            case DeleteTopicsResponseData deleted -> deleted.setThrottleTimeMs(delayMs);
            default -> throw new IllegalStateException("not counted: " + response);
        }
    }
}
