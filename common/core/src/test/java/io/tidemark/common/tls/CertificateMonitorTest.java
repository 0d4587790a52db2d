package io.tidemark.common.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.metrics.MetricPage;
import io.tidemark.common.port.Clock;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class CertificateMonitorTest {
    private static final long END_MS = Duration.ofDays(100).toMillis();

    private long nowMs;
    private final CertificateMonitor monitor = new CertificateMonitor(
            () -> List.of(new CertificateExpiry("CLIENTS", "CN=node", END_MS)), new Clock() {
                @Override
                public long wallMs() {
                    return nowMs;
                }

                @Override
                public long monotonicNanos() {
                    return 0;
                }
            });

    private List<String> warningsBeforeTheEnd(Duration left) {
        nowMs = END_MS - left.toMillis();
        return monitor.dueWarnings();
    }

    @Test
    void warnsDailyBeforeTheEndAndAtOnceAfterIt() {
        assertThat(warningsBeforeTheEnd(Duration.ofDays(15))).isEmpty();
        assertThat(warningsBeforeTheEnd(Duration.ofHours(26))).singleElement().asString()
                .contains("CN=node", "CLIENTS", "expires at 1970-04-11T00:00:00Z");
        assertThat(warningsBeforeTheEnd(Duration.ofHours(3))).isEmpty();
        assertThat(warningsBeforeTheEnd(Duration.ofHours(1))).hasSize(1);
        assertThat(warningsBeforeTheEnd(Duration.ofSeconds(-1))).singleElement().asString()
                .contains("expired at");
        assertThat(warningsBeforeTheEnd(Duration.ofSeconds(-6))).isEmpty();
    }

    @Test
    void theMetricHasTheEndInSeconds() {
        MetricPage page = new MetricPage();
        monitor.addTo(page);
        assertThat(page.toString()).contains(
                "tidemark_certificate_expiry_timestamp_seconds{listener=\"CLIENTS\",subject=\"CN=node\"} 8640000");
    }
}
