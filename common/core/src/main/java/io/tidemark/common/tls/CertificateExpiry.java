package io.tidemark.common.tls;

import java.time.Duration;

/**
 * When the peers of a listener will stop accepting the node's certificate.
 *
 * @param subject of the certificate that expires first: the node's own, or that of an authority above it
 * @param expiresAtMs the end of its validity, by the wall clock
 */
public record CertificateExpiry(String listener, String subject, long expiresAtMs) {
    /** How long before the end the log and the status warn; the alert rule has the same value. */
    public static final Duration WARNING_PERIOD = Duration.ofDays(14);

    /** Whether it has expired or is about to. */
    public boolean isNear(long nowMs) {
        return expiresAtMs - nowMs < WARNING_PERIOD.toMillis();
    }
}
