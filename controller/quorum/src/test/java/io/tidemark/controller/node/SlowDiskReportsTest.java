package io.tidemark.controller.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.tidemark.controller.call.CallStatus;
import io.tidemark.controller.call.HelloRequest;
import io.tidemark.controller.call.HelloResponse;
import io.tidemark.sim.SimulatedClock;
import org.junit.jupiter.api.Test;

class SlowDiskReportsTest {
    private final SimulatedClock clock = new SimulatedClock();
    private final SlowDiskReports reports = new SlowDiskReports(clock, () -> ByteString.copyFromUtf8("c"));

    private String exchange(int broker, String report) {
        return reports
                .respond(
                        HelloRequest.newBuilder().setNodeId(broker)
                                .setSlowDisks(ByteString.copyFromUtf8(report)).build(),
                        HelloResponse.newBuilder().setStatus(CallStatus.ANSWERED).build())
                .getSlowDisks().toStringUtf8();
    }

    @Test
    void aReportIsRelayedUntilItIsWithdrawnOrExpires() {
        exchange(1, "1");
        assertThat(exchange(2, "2")).isEqualTo("c12");
        assertThat(exchange(2, "")).isEqualTo("c1");
        clock.advanceMs(SlowDiskReports.EXPIRY_MS);
        assertThat(exchange(2, "")).isEqualTo("c");
    }

    @Test
    void reportsAreBounded() {
        assertThat(exchange(0, "x".repeat(SlowDiskReports.MAX_REPORT_BYTES + 1))).isEqualTo("c");
        for (int broker = 1; broker <= 10 * SlowDiskReports.MAX_BROKERS; broker++)
            exchange(broker, "x");
        assertThat(exchange(0, "y")).isEqualTo("c" + "x".repeat(SlowDiskReports.MAX_BROKERS));
    }
}
