package io.tidemark.common.tls;

import io.tidemark.common.metrics.MetricPage;
import io.tidemark.common.metrics.MetricSource;
import io.tidemark.common.port.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports when the certificates in use expire: always as a metric, and in the log shortly before. One thread at a time
 * may call {@link #check}; the metric is safe on any thread.
 */
public final class CertificateMonitor implements MetricSource {
    private static final Logger LOG = LoggerFactory.getLogger(CertificateMonitor.class);

    /** How often the warning about one certificate is repeated. */
    private static final Duration REPEAT = Duration.ofDays(1);

    private final Supplier<List<CertificateExpiry>> inUse;
    private final Clock clock;
    private final Map<CertificateExpiry, Long> warnedAtMs = new HashMap<>();

    /** @param inUse returns one entry for each listener with TLS */
    public CertificateMonitor(Supplier<List<CertificateExpiry>> inUse, Clock clock) {
        this.inUse = inUse;
        this.clock = clock;
    }

    /** Logs the warnings that are due. */
    public void check() {
        dueWarnings().forEach(LOG::warn);
    }

    /** Returns a warning for each certificate near its end: at once, then daily, and when it has expired. */
    List<String> dueWarnings() {
        long nowMs = clock.wallMs();
        List<CertificateExpiry> near = inUse.get().stream().filter(each -> each.isNear(nowMs)).toList();
        warnedAtMs.entrySet().removeIf(warned -> !near.contains(warned.getKey())
                || nowMs - warned.getValue() >= REPEAT.toMillis()
                || (warned.getValue() < warned.getKey().expiresAtMs()
                        && warned.getKey().expiresAtMs() <= nowMs));
        List<CertificateExpiry> due = near.stream().filter(each -> !warnedAtMs.containsKey(each)).toList();
        due.forEach(each -> warnedAtMs.put(each, nowMs));
        return due.stream()
                .map(each -> "The certificate %s of the listener %s %s at %s: renew it, or new connections fail"
                        .formatted(each.subject(), each.listener(),
                                each.expiresAtMs() <= nowMs ? "expired" : "expires",
                                Instant.ofEpochMilli(each.expiresAtMs())))
                .toList();
    }

    @Override
    public void addTo(MetricPage page) {
        for (CertificateExpiry each : inUse.get())
            page.gauge("tidemark_certificate_expiry_timestamp_seconds",
                    "When the certificate of a listener, or that of an authority above it, expires.",
                    "listener",
                    "subject")
                    .add(TimeUnit.MILLISECONDS.toSeconds(each.expiresAtMs()), each.listener(),
                            each.subject());
    }
}
