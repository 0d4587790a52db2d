package io.tidemark.broker.api.telemetry;

import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.telemetry.ClientTelemetry;
import org.apache.kafka.common.message.GetTelemetrySubscriptionsRequestData;
import org.apache.kafka.common.message.GetTelemetrySubscriptionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;

/** GetTelemetrySubscriptions (key 71), version 0. */
final class GetTelemetrySubscriptionsApi
        implements
            ApiHandler<GetTelemetrySubscriptionsRequestData, GetTelemetrySubscriptionsResponseData> {
    private final ClientTelemetry telemetry;

    GetTelemetrySubscriptionsApi(ClientTelemetry telemetry) {
        this.telemetry = telemetry;
    }

    @Override
    public ApiKeys key() {
        return ApiKeys.GET_TELEMETRY_SUBSCRIPTIONS;
    }

    @Override
    public AccessRule<GetTelemetrySubscriptionsRequestData, GetTelemetrySubscriptionsResponseData> accessRule() {
        return AccessRule.unrestricted();
    }

    @Override
    public void handle(ApiRequest<GetTelemetrySubscriptionsRequestData> request,
            Responder<GetTelemetrySubscriptionsResponseData> responder) {
        telemetry.subscriptionsOf(TelemetryService.describe(request, request.body().clientInstanceId()),
                responder::respond);
    }
}
