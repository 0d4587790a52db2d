package io.tidemark.common.admin.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.common.status.ExpiringCertificate;
import java.util.List;
import org.junit.jupiter.api.Test;

class CertificateFindingsTest {
    private static ExpiringCertificate certificate(String listener, long expiresInMs) {
        return ExpiringCertificate.newBuilder().setListener(listener).setSubject("CN=node")
                .setExpiresInMs(expiresInMs).build();
    }

    @Test
    void aCertificateNearItsEndIsOneNoticeForAllItsListeners() {
        HealthFinding finding = CertificateFindings.of(2, List.of(certificate("BROKERS", 3_600_000),
                certificate("CLIENTS", 3_600_000), certificate("LATER", 9_000_000))).orElseThrow();
        assertThat(finding.severity()).isEqualTo(Severity.NOTICE);
        assertThat(finding.problem()).contains("CN=node of broker 2 (BROKERS, CLIENTS) expires in 60 min");
    }

    @Test
    void anExpiredOneDegradesTheCluster() {
        assertThat(CertificateFindings.of(2, List.of(certificate("CLIENTS", -5))).orElseThrow().severity())
                .isEqualTo(Severity.DEGRADED);
        assertThat(CertificateFindings.of(2, List.of())).isEmpty();
    }
}
