package io.tidemark.deploy.security;

import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Randomness;
import io.tidemark.common.tls.Pem;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/**
 * A cluster's own certificate authority. Its keys are on the curve P-256, which all clients of Kafka know and which
 * makes the shortest handshakes.
 */
record CertificateAuthority(KeyAndCertificate identity, Clock clock, Randomness randomness) {
    private static final Duration AUTHORITY_VALIDITY = Duration.ofDays(7_300);

    /** How far back a certificate is valid, for machines whose clocks are behind. */
    private static final Duration CLOCK_TOLERANCE = Duration.ofHours(1);

    private static final int SERIAL_BITS = 64;

    /** Creates an authority with a new key. */
    static CertificateAuthority create(String name, Clock clock, Randomness randomness) {
        X500Principal subject = new X500Principal("CN=" + name);
        Instant now = Instant.ofEpochMilli(clock.wallMs());
        try {
            KeyPair keys = newKeys();
            X509v3CertificateBuilder certificate = new JcaX509v3CertificateBuilder(subject,
                    serial(randomness),
                    Date.from(now.minus(CLOCK_TOLERANCE)), Date.from(now.plus(AUTHORITY_VALIDITY)), subject,
                    keys.getPublic());
            certificate.addExtension(Extension.basicConstraints, true, new BasicConstraints(0));
            certificate.addExtension(Extension.keyUsage, true,
                    new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
            certificate.addExtension(Extension.subjectKeyIdentifier, false,
                    new JcaX509ExtensionUtils().createSubjectKeyIdentifier(keys.getPublic()));
            return new CertificateAuthority(
                    new KeyAndCertificate(keys.getPrivate(), sign(certificate, keys.getPrivate())), clock,
                    randomness);
        } catch (GeneralSecurityException | IOException | OperatorCreationException e) {
            throw new IllegalStateException("every Java can make a certificate", e);
        }
    }

    /**
     * Issues a certificate for a new key, with which its owner may serve and connect.
     *
     * @param hosts the host names and addresses at which the owner serves; may be empty
     * @param validity how long it is valid, unless the authority's own certificate ends before
     */
    KeyAndCertificate issue(X500Principal owner, List<GeneralName> hosts, Duration validity) {
        Instant now = Instant.ofEpochMilli(clock.wallMs());
        Instant authorityEnd = identity.certificate().getNotAfter().toInstant();
        Instant end = now.plus(validity).isBefore(authorityEnd) ? now.plus(validity) : authorityEnd;
        try {
            KeyPair keys = newKeys();
            X509v3CertificateBuilder certificate = new JcaX509v3CertificateBuilder(identity.certificate(),
                    serial(randomness), Date.from(now.minus(CLOCK_TOLERANCE)), Date.from(end), owner,
                    keys.getPublic());
            certificate.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
            certificate.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
            certificate.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(
                    new KeyPurposeId[] {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth}));
            certificate.addExtension(Extension.authorityKeyIdentifier, false, new JcaX509ExtensionUtils()
                    .createAuthorityKeyIdentifier(identity.certificate().getPublicKey()));
            if (!hosts.isEmpty())
                certificate.addExtension(Extension.subjectAlternativeName, false,
                        new GeneralNames(hosts.toArray(GeneralName[]::new)));
            return new KeyAndCertificate(keys.getPrivate(), sign(certificate, identity.key()));
        } catch (GeneralSecurityException | IOException | OperatorCreationException e) {
            throw new IllegalStateException("every Java can make a certificate", e);
        }
    }

    private static KeyPair newKeys() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(KeyAndCertificate.KEY_ALGORITHM);
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        return generator.generateKeyPair();
    }

    private static BigInteger serial(Randomness randomness) {
        return new BigInteger(Long.toUnsignedString(randomness.nextLong() | 1)).setBit(SERIAL_BITS);
    }

    private static X509Certificate sign(X509v3CertificateBuilder certificate, PrivateKey key)
            throws GeneralSecurityException, OperatorCreationException {
        return new JcaX509CertificateConverter()
                .getCertificate(certificate.build(new JcaContentSignerBuilder("SHA256withECDSA").build(key)));
    }

    /** Whether it has issued a certificate. */
    boolean hasIssued(X509Certificate certificate) {
        try {
            certificate.verify(identity.certificate().getPublicKey());
            return true;
        } catch (GeneralSecurityException ofAnother) {
            return false;
        }
    }

    /** The authority's certificate, which clients and nodes trust. */
    String certificatePem() {
        return Pem.of(identity.certificate());
    }
}
