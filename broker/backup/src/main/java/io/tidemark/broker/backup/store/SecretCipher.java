package io.tidemark.broker.backup.store;

import com.google.protobuf.ByteString;
import io.tidemark.common.config.key.Secret;
import io.tidemark.common.metadata.record.MetadataRecord;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.Optional;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.KeyGenerator;
import javax.crypto.SecretKey;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/** Encrypts the metadata records that have secrets with a key from {@code backup.passphrase}. Used by one thread. */
public final class SecretCipher {
    private static final int ITERATIONS = 600_000;
    private static final int MAX_ITERATIONS = 20 * ITERATIONS;
    private static final int KEY_BITS = 256;
    private static final int TAG_BITS = 128;
    private static final String CIPHER = "AES/GCM/NoPadding";

    private record DerivedKey(ByteString salt, int iterations, SecretKey key) {}

    private final Secret passphrase;
    private final int sealingIterations;

    /** The last key, since deriving one is slow by design. */
    private @Nullable DerivedKey derived;

    public SecretCipher(Secret passphrase) {
        this(passphrase, ITERATIONS);
    }

    SecretCipher(Secret passphrase, int sealingIterations) {
        this.passphrase = passphrase;
        this.sealingIterations = sealingIterations;
    }

    /** Salt and nonce come from the security provider: the port's random numbers are predictable. */
    public SealedSecret seal(MetadataRecord record) {
        try {
            DerivedKey own = derived != null ? derived
                    : derive(ByteString.copyFrom(KeyGenerator.getInstance("AES").generateKey().getEncoded()),
                            sealingIterations);
            Cipher cipher = Cipher.getInstance(CIPHER);
            cipher.init(Cipher.ENCRYPT_MODE, own.key());
            return SealedSecret.newBuilder().setSalt(own.salt()).setIterations(own.iterations())
                    .setNonce(ByteString.copyFrom(cipher.getIV()))
                    .setCiphertext(ByteString.copyFrom(cipher.doFinal(record.toByteArray()))).build();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Every JDK has AES-GCM and PBKDF2", e);
        }
    }

    /** Returns nothing if the secret was sealed with another passphrase. */
    public Optional<MetadataRecord> open(SealedSecret sealed) throws IOException {
        try {
            Cipher cipher = Cipher.getInstance(CIPHER);
            cipher.init(Cipher.DECRYPT_MODE,
                    derive(sealed.getSalt(), Math.clamp(sealed.getIterations(), 1, MAX_ITERATIONS)).key(),
                    new GCMParameterSpec(TAG_BITS, sealed.getNonce().toByteArray()));
            return Optional
                    .of(MetadataRecord.parseFrom(cipher.doFinal(sealed.getCiphertext().toByteArray())));
        } catch (AEADBadTagException _) {
            return Optional.empty();
        } catch (GeneralSecurityException e) {
            throw new IOException("Failed to decrypt the secrets of the restore point: " + e.getMessage(), e);
        }
    }

    private DerivedKey derive(ByteString salt, int iterations) throws GeneralSecurityException {
        if (derived == null || !derived.salt().equals(salt) || derived.iterations() != iterations) {
            byte[] key = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                    .generateSecret(new PBEKeySpec(passphrase.reveal().toCharArray(), salt.toByteArray(),
                            iterations, KEY_BITS))
                    .getEncoded();
            derived = new DerivedKey(salt, iterations, new SecretKeySpec(key, "AES"));
        }
        return derived;
    }
}
