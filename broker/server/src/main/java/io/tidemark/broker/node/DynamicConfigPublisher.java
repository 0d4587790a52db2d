package io.tidemark.broker.node;

import io.tidemark.broker.net.admission.ConnectionLimits;
import io.tidemark.broker.service.BrokerService;
import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.metadata.image.ClusterDelta;
import io.tidemark.common.port.Shard;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies configs that are changed at run time to the network, which does not read them for each connection, and
 * warns the operator of configs without effect. Owned by the shard that applies the metadata.
 */
final class DynamicConfigPublisher implements BrokerService {
    private static final Logger LOG = LoggerFactory.getLogger(DynamicConfigPublisher.class);
    private static final int RETRY_MS = 1_000;

    private final Shard shard;
    private final Executor io;
    private final Supplier<DynamicBrokerConfig> newest;
    private final Function<DynamicBrokerConfig, ConnectionLimits> limits;
    private final Consumer<ConnectionLimits> network;
    private @Nullable DynamicBrokerConfig published;
    private Optional<String> warned = Optional.empty();

    /**
     * @param io executor for computing the limits, which may block
     * @param newest returns the configs that are in force by the newest metadata
     */
    DynamicConfigPublisher(Shard shard, Executor io, Supplier<DynamicBrokerConfig> newest,
            Function<DynamicBrokerConfig, ConnectionLimits> limits, Consumer<ConnectionLimits> network) {
        this.shard = shard;
        this.io = io;
        this.newest = newest;
        this.limits = limits;
        this.network = network;
    }

    @Override
    public void onDelta(ClusterDelta delta) {
        DynamicBrokerConfig now = newest.get();
        if (published != null && now.hasSameValues(published))
            return;
        published = now;
        warn(now.ineffectiveKeysWarning());
        publish(now);
    }

    private void warn(Optional<String> withoutEffect) {
        if (!withoutEffect.equals(warned))
            withoutEffect.ifPresent(LOG::warn);
        warned = withoutEffect;
    }

    private void publish(DynamicBrokerConfig config) {
        try {
            io.execute(() -> {
                ConnectionLimits found = limits.apply(config);
                shard.execute(() -> limit(config, found));
            });
        } catch (RejectedExecutionException full) {
            shard.schedule(RETRY_MS, () -> {
                if (config == published)
                    publish(config);
            });
        }
    }

    /** Applies the limits, unless the configs have changed while host names were resolved. */
    private void limit(DynamicBrokerConfig config, ConnectionLimits found) {
        if (config == published)
            network.accept(found);
    }
}
