package io.tidemark.controller.decision.access;

import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.apache.kafka.clients.admin.ScramMechanism;

/**
 * The keys derived from a salted password (RFC 5802, section 3): they verify a password, but do not reveal it.
 *
 * @param storedKey the hash of the client's key
 * @param serverKey the key by which the server proves that it has the credential
 */
record ScramKeys(ByteString storedKey, ByteString serverKey) {
    /** @param saltedPassword not empty */
    static ScramKeys of(ScramMechanism mechanism, byte[] saltedPassword) {
        String bits = mechanism == ScramMechanism.SCRAM_SHA_512 ? "512" : "256";
        try {
            Mac mac = Mac.getInstance("HmacSHA" + bits);
            mac.init(new SecretKeySpec(saltedPassword, mac.getAlgorithm()));
            byte[] clientKey = mac.doFinal("Client Key".getBytes(StandardCharsets.UTF_8));
            byte[] storedKey = MessageDigest.getInstance("SHA-" + bits).digest(clientKey);
            byte[] serverKey = mac.doFinal("Server Key".getBytes(StandardCharsets.UTF_8));
            return new ScramKeys(ByteString.copyFrom(storedKey), ByteString.copyFrom(serverKey));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has HMAC by SHA-256 and SHA-512", e);
        }
    }

    /** Omits the keys. */
    @Override
    public String toString() {
        return "keys of a SCRAM credential";
    }
}
