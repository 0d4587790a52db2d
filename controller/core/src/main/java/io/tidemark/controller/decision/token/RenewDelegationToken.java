package io.tidemark.controller.decision.token;

import io.tidemark.common.config.key.SecurityKeys;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.record.DelegationTokenChanged;
import io.tidemark.controller.decision.ControllerResult;
import io.tidemark.controller.decision.Decision;
import io.tidemark.controller.decision.DecisionContext;
import java.util.List;
import org.apache.kafka.common.message.RenewDelegationTokenRequestData;
import org.apache.kafka.common.message.RenewDelegationTokenResponseData;
import org.apache.kafka.common.protocol.Errors;

/**
 * Lets a delegation token expire later: at most {@code delegation.token.expiry.time.ms} from now, and at the end of its
 * longest lifetime.
 */
public final class RenewDelegationToken
        implements
            Decision<RenewDelegationTokenRequestData, RenewDelegationTokenResponseData> {
    @Override
    public ControllerResult<RenewDelegationTokenResponseData> decide(ClusterImage image,
            RenewDelegationTokenRequestData request, DecisionContext context) {
        Errors missing = TokenRules.availability(image, context.config());
        if (missing != Errors.NONE)
            return refused(missing);
        DelegationTokenChanged token = TokenRules.find(image, request.hmac());
        if (token == null)
            return refused(Errors.DELEGATION_TOKEN_NOT_FOUND);
        if (!TokenRules.mayChange(token, context.principal()))
            return refused(Errors.DELEGATION_TOKEN_OWNER_MISMATCH);
        if (TokenRules.isExpired(token, context.nowMs()))
            return refused(Errors.DELEGATION_TOKEN_EXPIRED);
        long longestMs = context.config().get(SecurityKeys.DELEGATION_TOKEN_EXPIRY_TIME_MS);
        long periodMs = request.renewPeriodMs() > 0 ? Math.min(request.renewPeriodMs(), longestMs)
                : longestMs;
        long expiresAtMs = TokenRules.expiry(context.nowMs(), periodMs, token.getRenewableUntilMs());
        return new ControllerResult<>(
                List.of(TokenRules.changed(token.toBuilder().setExpiresAtMs(expiresAtMs).build())),
                new RenewDelegationTokenResponseData().setExpiryTimestampMs(expiresAtMs));
    }

    private static ControllerResult<RenewDelegationTokenResponseData> refused(Errors error) {
        return ControllerResult
                .withoutRecords(new RenewDelegationTokenResponseData().setErrorCode(error.code())
                        .setExpiryTimestampMs(-1));
    }
}
