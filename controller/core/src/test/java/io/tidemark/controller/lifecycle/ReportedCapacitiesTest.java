package io.tidemark.controller.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.controller.decision.ControllerResult;
import io.tidemark.controller.decision.ReplicaCapacities;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** What decisions know of the brokers' capacities. */
class ReportedCapacitiesTest {
    private final LifecycleFixture fixture = new LifecycleFixture();

    @Test
    void theLastHeartbeatCounts() {
        HeartbeatingBroker broker = fixture.unfenced(1);
        assertThat(capacityAfterAHeartbeat()).isEqualTo(ReplicaCapacities.UNLIMITED);
        broker.reportCapacity(OptionalInt.of(7));
        assertThat(capacityAfterAHeartbeat()).isEqualTo(7);
        broker.reportCapacity(OptionalInt.empty());
        assertThat(capacityAfterAHeartbeat()).as("after a downgrade").isEqualTo(ReplicaCapacities.UNLIMITED);
    }

    @Test
    void aNewActiveControllerKnowsNoneUntilTheNextHeartbeat() {
        HeartbeatingBroker broker = fixture.unfenced(1);
        broker.reportCapacity(OptionalInt.of(7));
        assertThat(capacityAfterAHeartbeat()).isEqualTo(7);
        broker.hang();
        fixture.lead();
        assertThat(capacityAfterAHeartbeat()).isEqualTo(ReplicaCapacities.UNLIMITED);
        broker.goOn();
        assertThat(capacityAfterAHeartbeat()).isEqualTo(7);
    }

    private int capacityAfterAHeartbeat() {
        fixture.runForMs(HeartbeatingBroker.HEARTBEAT_MS + 10);
        AtomicInteger capacity = new AtomicInteger(-1);
        fixture.controllers().submit((_, context) -> {
            capacity.set(context.reports().capacities().of(1));
            return ControllerResult.withoutRecords("read");
        });
        return capacity.get();
    }
}
