package io.tidemark.broker.api.telemetry;

import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.telemetry.ClientTelemetry;
import org.apache.kafka.common.message.PushTelemetryRequestData;
import org.apache.kafka.common.message.PushTelemetryResponseData;
import org.apache.kafka.common.protocol.ApiKeys;

/** PushTelemetry (key 72), version 0. */
final class PushTelemetryApi implements ApiHandler<PushTelemetryRequestData, PushTelemetryResponseData> {
    private final ClientTelemetry telemetry;

    PushTelemetryApi(ClientTelemetry telemetry) {
        this.telemetry = telemetry;
    }

    @Override
    public ApiKeys key() {
        return ApiKeys.PUSH_TELEMETRY;
    }

    @Override
    public AccessRule<PushTelemetryRequestData, PushTelemetryResponseData> accessRule() {
        return AccessRule.unrestricted();
    }

    @Override
    public void handle(ApiRequest<PushTelemetryRequestData> request,
            Responder<PushTelemetryResponseData> responder) {
        telemetry.push(TelemetryService.describe(request, request.body().clientInstanceId()), request.body(),
                error -> responder.respond(new PushTelemetryResponseData().setErrorCode(error.code())));
    }
}
