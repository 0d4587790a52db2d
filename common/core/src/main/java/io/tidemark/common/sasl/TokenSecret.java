package io.tidemark.common.sasl;

import com.google.protobuf.ByteString;
import io.tidemark.common.access.AccessSettings;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.key.SecurityKeys;
import io.tidemark.common.digest.Digests;
import io.tidemark.common.metadata.record.DelegationTokenChanged;
import io.tidemark.common.metadata.record.ScramMechanism;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.token.delegation.TokenInformation;

/**
 * The secret of all nodes that delegation tokens are made with (KIP-48). The holder of a token authenticates with its
 * HMAC, which is computed from the token's id, so the metadata does not contain it. Tokens of an earlier secret are
 * invalid. Immutable; safe on any thread.
 */
public final class TokenSecret {
    private static final String ALGORITHM = "HmacSHA512";

    private final SecretKeySpec key;

    private TokenSecret(String secret) {
        key = new SecretKeySpec(secret.getBytes(StandardCharsets.UTF_8), ALGORITHM);
    }

    /** Returns the node's secret; empty if it has none, and so no delegation tokens. */
    public static Optional<TokenSecret> of(NodeConfig config) {
        return config.get(SecurityKeys.DELEGATION_TOKEN_SECRET_KEY)
                .filter(secret -> !secret.reveal().isEmpty())
                .map(secret -> new TokenSecret(secret.reveal()));
    }

    /** Returns the HMAC of a token. */
    public byte[] hmac(String tokenId) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(key);
            return mac.doFinal(tokenId.getBytes(StandardCharsets.UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has " + ALGORITHM, e);
        }
    }

    /** Returns the hash of an HMAC, by which a token is found. */
    public static ByteString digest(byte[] hmac) {
        return ByteString.copyFrom(Digests.sha256().digest(hmac));
    }

    /** Returns whether a token was made with this secret. */
    public boolean hasMade(DelegationTokenChanged token) {
        return digest(hmac(token.getTokenId())).equals(token.getHmacDigest());
    }

    /**
     * Returns the SCRAM credential of a token's holder, whose password is the HMAC in Base64. Takes some milliseconds.
     */
    ScramCredential credential(String tokenId, ScramMechanism mechanism) {
        org.apache.kafka.common.security.scram.internals.ScramMechanism hash = mechanism == ScramMechanism.SCRAM_SHA_512
                ? org.apache.kafka.common.security.scram.internals.ScramMechanism.SCRAM_SHA_512
                : org.apache.kafka.common.security.scram.internals.ScramMechanism.SCRAM_SHA_256;
        try {
            return new ScramFormatter(hash).generateCredential(
                    Base64.getEncoder().encodeToString(hmac(tokenId)), hash.minIterations());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has " + hash, e);
        }
    }

    /** Returns a token as kafka-clients describes it. */
    public static TokenInformation describe(DelegationTokenChanged token) {
        return new TokenInformation(token.getTokenId(), AccessSettings.principal(token.getOwner()),
                AccessSettings.principal(token.getRequester()),
                token.getRenewersList().stream().map(AccessSettings::principal).toList(),
                token.getIssuedAtMs(), token.getRenewableUntilMs(), token.getExpiresAtMs());
    }

    /** Omits the secret. */
    @Override
    public String toString() {
        return "the secret of delegation tokens";
    }
}
