package io.tidemark.common.tls;

import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;
import org.bouncycastle.pkcs.PKCS8EncryptedPrivateKeyInfo;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemWriter;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes keys and certificates as PEM. A key may be in PKCS#8, also encrypted, in PKCS#1 or in SEC 1;
 * kafka-clients reads only the first, and no EdDSA keys. Other text and other blocks are ignored. Messages never quote
 * the text.
 */
public final class Pem {
    /** A value in a properties file has often lost its line breaks, which the parser needs around the content. */
    private static final Pattern BLOCK = Pattern.compile(
            "-BEGIN\\s+(CERTIFICATE|(?:(?:RSA|EC|ENCRYPTED)\\s+)?PRIVATE\\s+KEY)-+(.*?)-++END",
            Pattern.DOTALL);
    private static final String CERTIFICATE = "CERTIFICATE";

    private Pem() {}

    /** Writes a private key in PKCS#8, without encryption. */
    public static String of(Key key) {
        return write("PRIVATE KEY", key.getEncoded());
    }

    public static String of(Certificate certificate) {
        try {
            return write(CERTIFICATE, certificate.getEncoded());
        } catch (CertificateException e) {
            throw new IllegalStateException("a certificate that was parsed or signed has an encoding", e);
        }
    }

    private static String write(String type, byte[] content) {
        StringWriter text = new StringWriter();
        try (PemWriter writer = new PemWriter(text)) {
            writer.writeObject(new PemObject(type, content));
        } catch (IOException e) {
            throw new IllegalStateException("a string cannot fail to be written", e);
        }
        return text.toString();
    }

    /** Returns the certificates of a text in their order, each once; fails if there is none. */
    public static List<X509Certificate> certificates(String text) throws GeneralSecurityException {
        Set<X509Certificate> all = new LinkedHashSet<>();
        for (MatchResult block : BLOCK.matcher(text).results().toList()) {
            if (block.group(1).equals(CERTIFICATE) && parse(block) instanceof X509CertificateHolder found)
                all.add(new JcaX509CertificateConverter().getCertificate(found));
        }
        if (all.isEmpty())
            throw new CertificateException("the PEM text has no certificate");
        return List.copyOf(all);
    }

    /**
     * Returns the first private key of a text.
     *
     * @param certified the public key of its certificate
     * @param password decrypts an encrypted key
     */
    public static PrivateKey privateKey(String text, PublicKey certified, char @Nullable [] password)
            throws GeneralSecurityException {
        MatchResult block = BLOCK.matcher(text).results().filter(found -> !found.group(1).equals(CERTIFICATE))
                .findFirst().orElseThrow(() -> new KeyException("the PEM text has no private key"));
        if (block.group(2).contains("DEK-Info"))
            throw new KeyException(
                    "the private key has OpenSSL's traditional encryption: convert it to PKCS#8"
                            + " with 'openssl pkcs8 -topk8'");
        try {
            return new JcaPEMKeyConverter().getPrivateKey(switch (parse(block)) {
                case PEMKeyPair traditional -> withCurve(traditional.getPrivateKeyInfo(), certified);
                case PKCS8EncryptedPrivateKeyInfo encrypted -> decrypt(encrypted, password);
                case Object plain -> (PrivateKeyInfo) plain;
            });
        } catch (IOException e) {
            throw new KeyException("the private key is malformed, or of a kind that Java does not support",
                    e);
        }
    }

    private static Object parse(MatchResult block) throws GeneralSecurityException {
        String type = block.group(1).replaceAll("\\s+", " ");
        String lines = "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----".formatted(type,
                block.group(2).replaceAll("[^A-Za-z0-9+/=]", ""));
        try (PEMParser parser = new PEMParser(new StringReader(lines))) {
            return parser.readObject();
        } catch (IOException | IllegalStateException | IllegalArgumentException e) {
            throw new GeneralSecurityException("the block " + type + " of the PEM text is malformed", e);
        }
    }

    /** SEC 1 may omit the curve, or spell it out, but Java needs its name. It has to be that of the certificate anyway. */
    private static PrivateKeyInfo withCurve(PrivateKeyInfo key, PublicKey certified) throws IOException {
        AlgorithmIdentifier named = SubjectPublicKeyInfo.getInstance(certified.getEncoded()).getAlgorithm();
        return named.getAlgorithm().equals(key.getPrivateKeyAlgorithm().getAlgorithm())
                ? new PrivateKeyInfo(named, key.parsePrivateKey()) : key;
    }

    /** Java decrypts the key, since Bouncy Castle would need its own provider of ciphers. */
    private static PrivateKeyInfo decrypt(PKCS8EncryptedPrivateKeyInfo key, char @Nullable [] password)
            throws GeneralSecurityException, IOException {
        if (password == null)
            throw new KeyException("the private key is encrypted, and ssl.key.password is not set");
        EncryptedPrivateKeyInfo encrypted = new EncryptedPrivateKeyInfo(key.getEncoded());
        SecretKeyFactory factory = SecretKeyFactory.getInstance(encrypted.getAlgName());
        try {
            return PrivateKeyInfo.getInstance(
                    encrypted.getKeySpec(factory.generateSecret(new PBEKeySpec(password))).getEncoded());
        } catch (GeneralSecurityException e) {
            throw new KeyException("ssl.key.password does not decrypt the private key", e);
        }
    }
}
