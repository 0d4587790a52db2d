package io.tidemark.testing.conformance.admin;

import io.tidemark.testing.conformance.scenario.Scenario;
import io.tidemark.testing.conformance.scenario.ScenarioClient;
import java.nio.ByteBuffer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.GetTelemetrySubscriptionsRequestData;
import org.apache.kafka.common.message.PushTelemetryRequestData;

/** Scenarios of client metrics (KIP-714). */
final class TelemetryScenarios {
    @Scenario("a subscription for a new client")
    void subscription(ScenarioClient client) {
        client.step("the zero id",
                new GetTelemetrySubscriptionsRequestData().setClientInstanceId(Uuid.ZERO_UUID), 0);
        client.step("an id of the client's own", new GetTelemetrySubscriptionsRequestData()
                .setClientInstanceId(new Uuid(7, System.nanoTime())), 0);
    }

    @Scenario("metrics pushed without a subscription")
    void push(ScenarioClient client) {
        client.step("unknown",
                new PushTelemetryRequestData().setClientInstanceId(new Uuid(9, System.nanoTime()))
                        .setSubscriptionId(5).setMetrics(ByteBuffer.wrap(new byte[0])),
                0);
        client.step("the zero id", new PushTelemetryRequestData().setClientInstanceId(Uuid.ZERO_UUID)
                .setSubscriptionId(0).setMetrics(ByteBuffer.wrap(new byte[0])), 0);
    }
}
