package io.tidemark.broker.node;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.telemetry.TelemetryApis;
import io.tidemark.broker.telemetry.ClientTelemetry;
import io.tidemark.common.config.key.ListenerKeys;
import io.tidemark.common.config.key.MetricKeys;
import io.tidemark.common.metrics.MetricSource;
import io.tidemark.common.port.BoundedPool;
import java.util.List;

/**
 * The metrics that clients push. Only a node with a page of metrics takes them; to the clients of others the requests
 * are not announced, so they push nothing.
 */
final class TelemetryService implements BrokerService {
    /** The maximum number of requests that wait; further ones are asked to come later. */
    private static final int MAX_WAITING = 100;

    private static final int CLOSE_MS = 1_000;

    private final boolean isServed;
    private final BoundedPool thread;
    private final ClientTelemetry telemetry;

    TelemetryService(BrokerContext context) {
        isServed = context.config().get(ListenerKeys.METRICS_LISTENER).isPresent();
        thread = new BoundedPool("telemetry", 1, MAX_WAITING, context.environment().faults());
        telemetry = new ClientTelemetry(thread, context.images(),
                context.config().get(MetricKeys.TELEMETRY_MAX_BYTES),
                context.environment().clock(), context.environment().randomness());
    }

    @Override
    public List<ApiHandler<?, ?>> handlers() {
        return isServed ? TelemetryApis.all(telemetry) : List.of();
    }

    @Override
    public List<MetricSource> metrics() {
        return isServed ? List.of(telemetry) : List.of();
    }

    @Override
    public void close() throws InterruptedException {
        thread.close(CLOSE_MS);
    }
}
