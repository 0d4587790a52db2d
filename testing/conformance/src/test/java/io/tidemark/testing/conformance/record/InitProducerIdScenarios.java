package io.tidemark.testing.conformance.record;

import io.tidemark.testing.conformance.scenario.Scenario;
import io.tidemark.testing.conformance.scenario.ScenarioClient;
import java.util.HashSet;
import java.util.Set;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;

/** Scenarios of InitProducerId without a transactional id. */
final class InitProducerIdScenarios {
    static InitProducerIdRequestData init(@Nullable String id, int timeout, long producerId, int epoch) {
        return new InitProducerIdRequestData().setTransactionalId(id).setTransactionTimeoutMs(timeout)
                .setProducerId(producerId).setProducerEpoch((short) epoch);
    }

    @Scenario("every version")
    void everyVersion(ScenarioClient client) {
        client.producerId();
        client.each("init", ApiKeys.INIT_PRODUCER_ID, version -> init(null, 60000, -1, -1));
    }

    @Scenario("another id each time")
    void distinct(ScenarioClient client) {
        Set<Long> seen = new HashSet<>();
        for (int i = 0; i < 5; i++) seen.add(client.producerId().producerId());
        client.note("five", seen.size());
    }

    @Scenario("an empty transactional id, a producer id without one, strange timeouts")
    void strange(ScenarioClient client) {
        client.step("empty id", init("", 60000, -1, -1), 4);
        client.step("producer id given", init(null, 60000, 5, 0), 4);
        client.step("epoch without producer id", init(null, 60000, -1, 3), 4);
        client.step("producer id without epoch", init(null, 60000, 5, -1), 4);
        client.step("timeout 0", init(null, 0, -1, -1), 4);
        client.step("timeout -1", init(null, -1, -1, -1), 4);
    }
}
