package io.tidemark.common.tls;

import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The certificates in the stores of a listener.
 *
 * @param own the chains of the node's keys; not empty
 * @param trusted the authorities of the trust store; empty without one
 */
record StoreCertificates(List<X509Certificate> own, List<X509Certificate> trusted) {
    /** The sizes of P-256 and P-384. */
    private static final Set<Integer> COMMON_CURVE_BITS = Set.of(256, 384);

    static StoreCertificates of(KeyStore keys, @Nullable KeyStore trusted) throws KeyStoreException {
        List<Certificate> own = new ArrayList<>();
        for (String alias : Collections.list(keys.aliases())) {
            Certificate[] chain = keys.getCertificateChain(alias);
            if (chain != null)
                own.addAll(List.of(chain));
        }
        List<Certificate> authorities = new ArrayList<>();
        if (trusted != null) {
            for (String alias : Collections.list(trusted.aliases()))
                authorities.add(trusted.getCertificate(alias));
        }
        return new StoreCertificates(x509(own), x509(authorities));
    }

    private static List<X509Certificate> x509(List<Certificate> certificates) {
        return certificates.stream().filter(X509Certificate.class::isInstance)
                .map(X509Certificate.class::cast)
                .toList();
    }

    /** Whether all have RSA, P-256 or P-384 keys. Netty's BoringSSL accepts no others, and has no option for that. */
    static boolean suitBoringSsl(List<X509Certificate> certificates) {
        return certificates.stream().map(X509Certificate::getPublicKey)
                .allMatch(key -> key instanceof ECPublicKey ec
                        ? COMMON_CURVE_BITS.contains(ec.getParams().getCurve().getField().getFieldSize())
                        : key.getAlgorithm().equals("RSA"));
    }

    /** Why the node's first certificate is not valid at present, as peers check it; empty if it is. */
    Optional<String> invalidNow() {
        X509Certificate leaf = own.getFirst();
        try {
            leaf.checkValidity();
            return Optional.empty();
        } catch (CertificateException e) {
            return Optional
                    .of("the certificate is only valid from " + leaf.getNotBefore().toInstant() + " to "
                            + leaf.getNotAfter().toInstant());
        }
    }

    /**
     * The first to expire of the node's certificates and their trusted issuers. Other authorities do not count: trust
     * stores often keep some that nobody uses.
     */
    X509Certificate firstToExpire() {
        return Stream.concat(own.stream(), own.stream().flatMap(each -> issuer(each).stream()))
                .min(Comparator.comparing(X509Certificate::getNotAfter)).orElseThrow();
    }

    /** A renewed authority has the name of the old one, which may still be in the store. */
    private Optional<X509Certificate> issuer(X509Certificate certificate) {
        return trusted.stream()
                .filter(each -> each.getSubjectX500Principal().equals(certificate.getIssuerX500Principal()))
                .max(Comparator.comparing(X509Certificate::getNotAfter));
    }
}
