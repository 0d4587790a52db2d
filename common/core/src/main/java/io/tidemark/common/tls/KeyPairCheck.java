package io.tidemark.common.tls;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAKey;
import java.util.Collections;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a certificate belongs to a private key. Java's key stores accept any pair, with which every handshake
 * would fail.
 */
final class KeyPairCheck {
    /** A signature algorithm for each algorithm of keys. */
    private static final Map<String, String> SIGNATURES = Map.of("RSA", "SHA256withRSA", "EC",
            "SHA256withECDSA",
            "EdDSA", "EdDSA", "DSA", "SHA256withDSA");

    private KeyPairCheck() {}

    /** Checks each key of a store, which must have at least one. */
    static void require(KeyStore store, char @Nullable [] password) throws GeneralSecurityException {
        boolean hasKey = false;
        for (String alias : Collections.list(store.aliases())) {
            if (store.isKeyEntry(alias) && store.getKey(alias, password) instanceof PrivateKey key) {
                require(key, store.getCertificate(alias));
                hasKey = true;
            }
        }
        if (!hasKey)
            throw new KeyException("the key store has no private key");
    }

    static void require(PrivateKey key, @Nullable Certificate certificate) throws GeneralSecurityException {
        if (!(certificate instanceof X509Certificate leaf))
            throw new KeyException("the private key has no certificate");
        if (!matches(key, leaf.getPublicKey()))
            throw new KeyException("the private key does not match the first certificate, which is that of "
                    + leaf.getSubjectX500Principal().getName());
    }

    private static boolean matches(PrivateKey key, PublicKey certified) throws GeneralSecurityException {
        if (key instanceof RSAKey own)
            return certified instanceof RSAKey other && own.getModulus().equals(other.getModulus());
        Signature signer = Signature
                .getInstance(SIGNATURES.getOrDefault(key.getAlgorithm(), key.getAlgorithm()));
        byte[] probe = "key pair check".getBytes(StandardCharsets.US_ASCII);
        signer.initSign(key);
        signer.update(probe);
        byte[] signature = signer.sign();
        Signature verifier = Signature.getInstance(signer.getAlgorithm());
        try {
            verifier.initVerify(certified);
            verifier.update(probe);
            return verifier.verify(signature);
        } catch (InvalidKeyException | SignatureException ofAnotherKind) {
            return false;
        }
    }
}
