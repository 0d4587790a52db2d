package io.tidemark.controller.decision.token;

import io.tidemark.common.access.AccessSettings;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.KnownFeatures;
import io.tidemark.common.metadata.record.DelegationTokenChanged;
import io.tidemark.common.metadata.record.DelegationTokenRemoved;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.sasl.TokenSecret;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** The rules that the decisions about delegation tokens share. */
final class TokenRules {
    private TokenRules() {}

    /** Returns why the cluster has no delegation tokens; {@link Errors#NONE} if it has. */
    static Errors availability(ClusterImage image, NodeConfig config) {
        if (TokenSecret.of(config).isEmpty())
            return Errors.DELEGATION_TOKEN_AUTH_DISABLED;
        boolean hasLevel = image.features()
                .level(KnownFeatures.METADATA_VERSION) >= KnownFeatures.WITH_DELEGATION_TOKENS;
        return hasLevel ? Errors.NONE : Errors.UNSUPPORTED_VERSION;
    }

    /** Returns the token with that HMAC; null if there is none. */
    static @Nullable DelegationTokenChanged find(ClusterImage image, byte[] hmac) {
        return image.access().token(TokenSecret.digest(hmac));
    }

    /** Returns whether a principal may renew and expire the token. */
    static boolean mayChange(DelegationTokenChanged token, String principal) {
        return TokenSecret.describe(token).ownerOrRenewer(AccessSettings.principal(principal));
    }

    /** Returns whether the token cannot be used or renewed any more. */
    static boolean isExpired(DelegationTokenChanged token, long nowMs) {
        return Math.min(token.getExpiresAtMs(), token.getRenewableUntilMs()) < nowMs;
    }

    /** Returns when a token expires that is renewed now, for a period that is not negative. */
    static long expiry(long nowMs, long periodMs, long renewableUntilMs) {
        return periodMs >= renewableUntilMs - nowMs ? renewableUntilMs : nowMs + periodMs;
    }

    static MetadataRecord changed(DelegationTokenChanged token) {
        return MetadataRecord.newBuilder().setDelegationTokenChanged(token).build();
    }

    static MetadataRecord removed(DelegationTokenChanged token) {
        return MetadataRecord.newBuilder()
                .setDelegationTokenRemoved(DelegationTokenRemoved.newBuilder().setTokenId(token.getTokenId()))
                .build();
    }
}
