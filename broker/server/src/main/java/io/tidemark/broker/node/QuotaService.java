package io.tidemark.broker.node;

import io.tidemark.broker.net.admission.AddressQuotas;
import io.tidemark.broker.quota.RequestQuotas;
import io.tidemark.broker.service.BrokerService;
import io.tidemark.common.config.key.MetricKeys;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metadata.image.QuotasImage;
import io.tidemark.common.port.Shard;
import io.tidemark.common.quota.RateWindows;
import org.jspecify.annotations.Nullable;

/** Applies the client quotas of the metadata. Owned by the shard that applies the metadata. */
final class QuotaService implements BrokerService {
    private static final int FORGET_EVERY_MS = 60_000;

    private final Shard shard;
    private final RequestQuotas requests;
    private final AddressQuotas addresses;
    private @Nullable QuotasImage applied;

    /** @param addresses the quotas on new connections */
    QuotaService(NodeContext context, AddressQuotas addresses) {
        shard = context.metadataShard();
        requests = new RequestQuotas(
                RateWindows.ofSeconds(context.config().get(MetricKeys.QUOTA_WINDOW_NUM),
                        context.config().get(MetricKeys.QUOTA_WINDOW_SIZE_SECONDS)),
                context.environment().clock(), context.plugins().quotas().orElse(null));
        this.addresses = addresses;
    }

    /** Returns the quotas on requests, which guard the handlers. */
    RequestQuotas requests() {
        return requests;
    }

    /** Starts to forget clients that are not seen any more. */
    @Override
    public void begin() {
        shard.schedule(FORGET_EVERY_MS, () -> {
            requests.forgetUnused();
            addresses.forgetUnused();
            begin();
        });
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // The metadata that did not change is the same object.
    public void onDelta(ClusterDelta delta) {
        QuotasImage newest = delta.after().quotas();
        if (newest == applied)
            return;
        applied = newest;
        requests.limit(newest);
        addresses.limit(newest);
    }
}
