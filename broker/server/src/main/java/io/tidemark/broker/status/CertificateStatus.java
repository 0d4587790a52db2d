package io.tidemark.broker.status;

import io.tidemark.common.port.Clock;
import io.tidemark.common.status.ExpiringCertificate;
import io.tidemark.common.status.NodeStatusResponse;
import io.tidemark.common.tls.CertificateExpiry;
import java.util.List;
import java.util.function.Supplier;

/**
 * Describes the node's certificates that have expired or are about to. Safe on any thread.
 *
 * @param inUse returns one entry for each listener with TLS
 */
public record CertificateStatus(Supplier<List<CertificateExpiry>> inUse, Clock clock) {
    public void addTo(NodeStatusResponse.Builder response) {
        long nowMs = clock.wallMs();
        inUse.get().stream().filter(each -> each.isNear(nowMs))
                .forEach(each -> response.addExpiringCertificates(ExpiringCertificate.newBuilder()
                        .setListener(each.listener()).setSubject(each.subject())
                        .setExpiresInMs(each.expiresAtMs() - nowMs)));
    }
}
