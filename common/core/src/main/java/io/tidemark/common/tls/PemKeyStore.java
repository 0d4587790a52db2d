package io.tidemark.common.tls;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.interfaces.ECPublicKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Parses a private key and its certificate chain from PEM. The key may be in PKCS#8, also encrypted, in PKCS#1 or in
 * SEC 1; kafka-clients reads only the first, and no EdDSA keys. Text outside the blocks is ignored. Messages never
 * quote the text.
 */
final class PemKeyStore {
    private static final Pattern CERTIFICATE = Pattern.compile("-BEGIN\\s+CERTIFICATE-+([^-]*)-+END");
    private static final Pattern KEY = Pattern
            .compile("-BEGIN\\s+(?:(RSA|EC|ENCRYPTED)\\s+)?PRIVATE\\s+KEY-+(.*?)-{5}END", Pattern.DOTALL);
    private static final List<String> KEY_ALGORITHMS = List.of("RSA", "EC", "EdDSA", "RSASSA-PSS", "DSA");

    // The parts of PKCS#8 (RFC 5208) around an older key, in DER.
    private static final int SEQUENCE = 0x30;
    private static final int OCTET_STRING = 0x04;
    private static final int LONG_LENGTH = 0x80;
    private static final String VERSION_0 = "020100";
    private static final String RSA_WITHOUT_PARAMETERS = "06092a864886f70d0101010500";
    private static final String EC_PUBLIC_KEY = "06072a8648ce3d0201";

    private PemKeyStore() {}

    /**
     * Returns a store with one entry.
     *
     * @param password decrypts an encrypted key, and protects the entry
     */
    static KeyStore parse(String keyText, String chainText, char @Nullable [] password)
            throws GeneralSecurityException, IOException {
        Certificate[] chain = chain(chainText);
        PrivateKey key = privateKey(pkcs8(keyText, chain[0].getPublicKey(), password));
        KeyPairCheck.require(key, chain[0]);
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry("kafka", key, password, chain);
        return store;
    }

    private static Certificate[] chain(String text) throws CertificateException {
        CertificateFactory factory = CertificateFactory.getInstance("X.509");
        Set<Certificate> chain = new LinkedHashSet<>();
        for (Matcher block = CERTIFICATE.matcher(text); block.find();)
            chain.add(factory.generateCertificate(new ByteArrayInputStream(decode(block.group(1)))));
        if (chain.isEmpty())
            throw new CertificateException("the PEM text has no certificate");
        return chain.toArray(Certificate[]::new);
    }

    private static PKCS8EncodedKeySpec pkcs8(String text, PublicKey certified, char @Nullable [] password)
            throws GeneralSecurityException, IOException {
        Matcher block = KEY.matcher(text);
        if (!block.find())
            throw new KeyException("the PEM text has no private key");
        if (block.group(2).contains("DEK-Info"))
            throw new KeyException(
                    "the private key has OpenSSL's traditional encryption: convert it to PKCS#8 with"
                            + " 'openssl pkcs8 -topk8'");
        byte[] content = decode(block.group(2));
        return switch (block.group(1)) {
            case null -> new PKCS8EncodedKeySpec(content);
            case "RSA" -> wrap(element(SEQUENCE, hex(RSA_WITHOUT_PARAMETERS)), content);
            case "EC" -> wrap(element(SEQUENCE, hex(EC_PUBLIC_KEY), curve(certified)), content);
            default -> decrypt(content, password);
        };
    }

    private static PKCS8EncodedKeySpec decrypt(byte[] content, char @Nullable [] password)
            throws GeneralSecurityException, IOException {
        if (password == null)
            throw new KeyException("the private key is encrypted, and ssl.key.password is not set");
        EncryptedPrivateKeyInfo encrypted = new EncryptedPrivateKeyInfo(content);
        SecretKeyFactory factory = SecretKeyFactory.getInstance(encrypted.getAlgName());
        try {
            return encrypted.getKeySpec(factory.generateSecret(new PBEKeySpec(password)));
        } catch (GeneralSecurityException e) {
            throw new KeyException("ssl.key.password does not decrypt the private key", e);
        }
    }

    /** The curve's identifier. SEC 1 may omit it, and it has to be that of the certificate anyway. */
    private static byte[] curve(PublicKey certified) throws GeneralSecurityException, IOException {
        if (!(certified instanceof ECPublicKey key))
            throw new KeyException(
                    "the private key is an EC key, and the first certificate is for another kind");
        AlgorithmParameters parameters = AlgorithmParameters.getInstance("EC");
        parameters.init(key.getParams());
        return parameters.getEncoded();
    }

    private static PKCS8EncodedKeySpec wrap(byte[] algorithm, byte[] key) {
        return new PKCS8EncodedKeySpec(
                element(SEQUENCE, hex(VERSION_0), algorithm, element(OCTET_STRING, key)));
    }

    /** Encodes tag, length and content. */
    private static byte[] element(int tag, byte[]... parts) {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        for (byte[] part : parts)
            content.writeBytes(part);
        ByteArrayOutputStream element = new ByteArrayOutputStream();
        element.write(tag);
        int lengthBytes = Math.max(1,
                Math.ceilDiv(BigInteger.valueOf(content.size()).bitLength(), Byte.SIZE));
        if (content.size() >= LONG_LENGTH)
            element.write(LONG_LENGTH | lengthBytes);
        for (int i = lengthBytes - 1; i >= 0; i--)
            element.write(content.size() >>> (i * Byte.SIZE));
        element.writeBytes(content.toByteArray());
        return element.toByteArray();
    }

    private static PrivateKey privateKey(PKCS8EncodedKeySpec encoded) throws GeneralSecurityException {
        KeyException failure = new KeyException(
                "the private key is malformed, or not one of " + KEY_ALGORITHMS);
        for (String algorithm : KEY_ALGORITHMS) {
            try {
                return KeyFactory.getInstance(algorithm).generatePrivate(encoded);
            } catch (InvalidKeySpecException otherAlgorithm) {
                failure.addSuppressed(otherAlgorithm);
            }
        }
        throw failure;
    }

    private static byte[] decode(String base64) {
        return Base64.getMimeDecoder().decode(base64);
    }

    private static byte[] hex(String digits) {
        return HexFormat.of().parseHex(digits);
    }
}
