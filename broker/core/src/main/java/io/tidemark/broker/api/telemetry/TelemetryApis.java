package io.tidemark.broker.api.telemetry;

import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.net.ConnectionPeer;
import io.tidemark.broker.telemetry.ClientDescription;
import io.tidemark.broker.telemetry.ClientTelemetry;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.Uuid;

/** Lists the handlers of this package. */
public final class TelemetryApis {
    private TelemetryApis() {}

    public static List<ApiHandler<?, ?>> all(ClientTelemetry telemetry) {
        return List.of(new GetTelemetrySubscriptionsApi(telemetry), new PushTelemetryApi(telemetry));
    }

    static ClientDescription describe(ApiRequest<?> request, Uuid instanceId) {
        return new ClientDescription(instanceId, Objects.requireNonNullElse(request.clientId(), ""),
                ConnectionPeer.software(request.connection()),
                request.connection().remoteAddress().getHostAddress(),
                ConnectionPeer.port(request.connection()));
    }
}
