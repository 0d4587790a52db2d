package io.tidemark.common.tls;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Instant;
import javax.net.ssl.TrustManager;

/** Issues certificates of an authority that is created for a test, and writes them to files. */
public final class TestAuthority {
    public static final String PASSWORD = "of a test";
    private static final long DAY_SECONDS = 86_400;

    /** Long enough that no node warns of the end. */
    private static final long VALID_DAYS = 60;

    /** The RSA key of all certificates, generated on first use: the search for its primes takes seconds without C2. */
    private static final class SharedRsaKey {
        static final KeyPair PAIR = generate();

        private static KeyPair generate() {
            try {
                KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
                generator.initialize(2048);
                return generator.generateKeyPair();
            } catch (GeneralSecurityException e) {
                throw new AssertionError(e);
            }
        }
    }

    private final X509Bundle authority;

    public TestAuthority(String name) {
        try {
            authority = new CertificateBuilder().ecp256().subject("CN=" + name)
                    .setIsCertificateAuthority(true)
                    .notAfter(Instant.now().plusSeconds(2 * VALID_DAYS * DAY_SECONDS))
                    .buildSelfSigned();
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    /** Issues a certificate for this machine. */
    public X509Bundle issue(String subject) {
        return issue(subject, Instant.now().plusSeconds(VALID_DAYS * DAY_SECONDS));
    }

    /** Issues a certificate for this machine that ends at a time. */
    public X509Bundle issue(String subject, Instant end) {
        return issue(subject, end, new CertificateBuilder().ecp256());
    }

    /** Issues a certificate for this machine with a key such as {@code RSA}, {@code Ed25519} or {@code secp521r1}. */
    public X509Bundle issueWithKey(String subject, String kind) throws GeneralSecurityException {
        return issue(subject, Instant.now().plusSeconds(VALID_DAYS * DAY_SECONDS),
                new CertificateBuilder().keyPair(kind.equals("RSA") ? SharedRsaKey.PAIR : generate(kind)));
    }

    private static KeyPair generate(String kind) throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(kind.startsWith("secp") ? "EC" : kind);
        if (kind.startsWith("secp"))
            generator.initialize(new ECGenParameterSpec(kind));
        return generator.generateKeyPair();
    }

    private X509Bundle issue(String subject, Instant end, CertificateBuilder withKey) {
        try {
            return withKey.subject(subject).addSanDnsName("localhost")
                    .addSanIpAddress("127.0.0.1").notBefore(end.minusSeconds(2 * VALID_DAYS * DAY_SECONDS))
                    .notAfter(end)
                    .buildIssuedBy(authority);
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    /** Issues a certificate for another machine. */
    public X509Bundle issueFor(String host) {
        try {
            return new CertificateBuilder().ecp256().subject("CN=" + host).addSanDnsName(host)
                    .buildIssuedBy(authority);
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    /** Returns a trust manager that trusts this authority alone. */
    public TrustManager trustManager() {
        return authority.toTrustManager();
    }

    /** Returns the authority's own certificate. */
    public X509Certificate certificate() {
        return authority.getCertificate();
    }

    /** Returns the authority's own certificate, in PEM. */
    public String pem() {
        return authority.getCertificatePEM();
    }

    /** Returns a key and its certificates, in PEM. */
    public static String pem(X509Bundle node) {
        return node.getPrivateKeyPEM() + "\n" + node.getCertificatePathPEM();
    }

    /** Writes the authority's certificate and a node's key to files, and returns the settings that name them. */
    public String settings(Path directory, X509Bundle node) throws IOException {
        Path keys = Files.writeString(directory.resolve("keys.pem"), pem(node));
        Path trusted = Files.writeString(directory.resolve("trusted.pem"), pem());
        return """
                ssl.keystore.type=PEM
                ssl.keystore.location=%s
                ssl.truststore.type=PEM
                ssl.truststore.location=%s
                """.formatted(keys, trusted);
    }

    /** Writes a node's key to a key store with {@link #PASSWORD}. */
    public static Path store(Path file, String type, X509Bundle node) throws Exception {
        char[] password = PASSWORD.toCharArray();
        KeyStore keys = KeyStore.getInstance(type);
        keys.load(null, null);
        keys.setKeyEntry("node", node.getKeyPair().getPrivate(), password, node.getCertificatePathWithRoot());
        try (OutputStream out = Files.newOutputStream(file)) {
            keys.store(out, password);
        }
        return file;
    }
}
