package io.tidemark.common.admin.health;

import io.tidemark.common.admin.text.Wording;
import io.tidemark.common.status.ExpiringCertificate;
import io.tidemark.common.status.ResourcesPart;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Reports brokers whose certificates have expired or are about to. */
final class CertificateFindings {
    private CertificateFindings() {}

    static List<HealthFinding> of(ObservedCluster cluster) {
        return cluster.nodes().stream().flatMap(
                node -> of(node.id(), node.part(ResourcesPart.class).getExpiringCertificatesList()).stream())
                .toList();
    }

    /** The finding about the first to expire. Until then it is a notice, which does not hold up a rolling restart. */
    static Optional<HealthFinding> of(int broker, List<ExpiringCertificate> certificates) {
        return certificates.stream().min(Comparator.comparingLong(ExpiringCertificate::getExpiresInMs))
                .map(first -> {
                    long leftMs = first.getExpiresInMs();
                    boolean hasExpired = leftMs <= 0;
                    String listeners = certificates.stream().filter(each -> each.getExpiresInMs() == leftMs)
                            .map(ExpiringCertificate::getListener).collect(Collectors.joining(", "));
                    return new HealthFinding(hasExpired ? "certificateExpired" : "certificateExpires",
                            hasExpired ? Severity.DEGRADED : Severity.NOTICE, Subject.broker(broker),
                            hasExpired ? Long.valueOf(-leftMs) : null,
                            "The certificate %s of broker %d (%s) %s.".formatted(first.getSubject(), broker,
                                    listeners,
                                    hasExpired ? "has expired" : "expires in " + Wording.duration(leftMs)),
                            "New connections fail with an expired certificate.",
                            "Renew it and replace the file; the node needs no restart.")
                            .about(List.of(broker));
                });
    }
}
