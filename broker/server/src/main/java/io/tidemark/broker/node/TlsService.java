package io.tidemark.broker.node;

import io.tidemark.broker.service.BrokerService;
import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.metrics.MetricSource;
import io.tidemark.common.tls.CertificateMonitor;
import io.tidemark.common.tls.StoreExchange;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Exchanges the broker's key and trust stores when their files or the broker's configuration change, and reports
 * when their certificates expire. Owned by the shard that applies the metadata.
 */
final class TlsService implements BrokerService {
    private final NodeContext context;
    private final CertificateMonitor certificates;
    private @Nullable StoreExchange stores;
    private @Nullable DynamicBrokerConfig used;

    TlsService(NodeContext context) {
        this.context = context;
        certificates = new CertificateMonitor(context.tls()::expiries, context.environment().clock());
    }

    @Override
    public List<MetricSource> metrics() {
        return List.of(certificates);
    }

    @Override
    public void onDelta(ClusterDelta delta) {
        if (!context.tls().isUsed())
            return;
        if (stores == null)
            stores = StoreExchange.start(context.metadataShard(), context.io(), this::newest, this::exchange);
        DynamicBrokerConfig now = newest();
        if (used != null && now.hasSameValues(used))
            return;
        used = now;
        stores.check();
    }

    /** Blocks. */
    private void exchange(DynamicBrokerConfig config) {
        context.tls().use(config);
        certificates.check();
    }

    private DynamicBrokerConfig newest() {
        return context.images().settings().broker();
    }
}
