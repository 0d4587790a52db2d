package io.tidemark.broker.api.telemetry;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.ComposedApi;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.service.BrokerContext;
import io.tidemark.broker.service.BrokerService;
import io.tidemark.broker.telemetry.ClientDescription;
import io.tidemark.broker.telemetry.ClientTelemetry;
import io.tidemark.common.config.key.ListenerKeys;
import io.tidemark.common.config.key.MetricKeys;
import io.tidemark.common.metrics.MetricSource;
import io.tidemark.common.port.FaultHandler;
import io.tidemark.common.system.BoundedPool;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.GetTelemetrySubscriptionsRequestData;
import org.apache.kafka.common.message.GetTelemetrySubscriptionsResponseData;
import org.apache.kafka.common.message.PushTelemetryRequestData;
import org.apache.kafka.common.message.PushTelemetryResponseData;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * The metrics that clients push. Only a node with a page of metrics takes them; to the clients of others the requests
 * are not announced, so they push nothing.
 */
public final class TelemetryService implements BrokerService {
    /** The maximum number of requests that wait; further ones are asked to come later. */
    private static final int MAX_WAITING = 100;

    private static final int CLOSE_MS = 1_000;

    private final boolean isServed;
    private final BoundedPool thread;
    private final ClientTelemetry telemetry;

    public TelemetryService(BrokerContext context, FaultHandler faults) {
        isServed = context.config().get(ListenerKeys.METRICS_LISTENER).isPresent();
        thread = new BoundedPool("telemetry", 1, MAX_WAITING, faults);
        telemetry = new ClientTelemetry(thread, context.images(),
                context.config().get(MetricKeys.TELEMETRY_MAX_BYTES),
                context.clock(), context.randomness());
    }

    @Override
    public List<ApiHandler<?, ?>> handlers() {
        return isServed
                ? List.of(ComposedApi.unrestricted(ApiKeys.GET_TELEMETRY_SUBSCRIPTIONS, this::subscribe),
                        ComposedApi.unrestricted(ApiKeys.PUSH_TELEMETRY, this::push))
                : List.of();
    }

    @Override
    public List<MetricSource> metrics() {
        return isServed ? List.of(telemetry) : List.of();
    }

    @Override
    public void close() throws InterruptedException {
        thread.close(CLOSE_MS);
    }

    /** GetTelemetrySubscriptions (key 71), version 0. */
    private void subscribe(ApiRequest<GetTelemetrySubscriptionsRequestData> request,
            Responder<GetTelemetrySubscriptionsResponseData> responder) {
        telemetry.subscriptionsOf(describe(request, request.body().clientInstanceId()), responder::respond);
    }

    /** PushTelemetry (key 72), version 0. */
    private void push(ApiRequest<PushTelemetryRequestData> request,
            Responder<PushTelemetryResponseData> responder) {
        telemetry.push(describe(request, request.body().clientInstanceId()), request.body(),
                error -> responder.respond(new PushTelemetryResponseData().setErrorCode(error.code())));
    }

    private static ClientDescription describe(ApiRequest<?> request, Uuid instanceId) {
        return new ClientDescription(instanceId, Objects.requireNonNullElse(request.clientId(), ""),
                request.connection().identity().software(),
                request.connection().remoteAddress().getHostAddress(),
                request.connection().identity().remotePort());
    }
}
