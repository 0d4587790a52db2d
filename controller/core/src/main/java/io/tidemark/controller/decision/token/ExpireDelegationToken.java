package io.tidemark.controller.decision.token;

import io.tidemark.common.config.key.SecurityKeys;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.record.DelegationTokenChanged;
import io.tidemark.controller.decision.ControllerResult;
import io.tidemark.controller.decision.Decision;
import io.tidemark.controller.decision.DecisionContext;
import java.util.List;
import org.apache.kafka.common.message.ExpireDelegationTokenRequestData;
import org.apache.kafka.common.message.ExpireDelegationTokenResponseData;
import org.apache.kafka.common.protocol.Errors;

/**
 * Sets when a delegation token expires, no later than a renewal could, or removes it at once if the requested period is
 * negative.
 */
public final class ExpireDelegationToken
        implements
            Decision<ExpireDelegationTokenRequestData, ExpireDelegationTokenResponseData> {
    @Override
    public ControllerResult<ExpireDelegationTokenResponseData> decide(ClusterImage image,
            ExpireDelegationTokenRequestData request, DecisionContext context) {
        Errors missing = TokenRules.availability(image, context.config());
        if (missing != Errors.NONE)
            return refused(missing);
        DelegationTokenChanged token = TokenRules.find(image, request.hmac());
        if (token == null)
            return refused(Errors.DELEGATION_TOKEN_NOT_FOUND);
        if (!TokenRules.mayChange(token, context.principal()))
            return refused(Errors.DELEGATION_TOKEN_OWNER_MISMATCH);
        if (request.expiryTimePeriodMs() < 0)
            return new ControllerResult<>(List.of(TokenRules.removed(token)),
                    new ExpireDelegationTokenResponseData().setExpiryTimestampMs(context.nowMs()));
        if (TokenRules.isExpired(token, context.nowMs()))
            return refused(Errors.DELEGATION_TOKEN_EXPIRED);
        long periodMs = Math.min(request.expiryTimePeriodMs(),
                context.config().get(SecurityKeys.DELEGATION_TOKEN_EXPIRY_TIME_MS));
        long expiresAtMs = TokenRules.expiry(context.nowMs(), periodMs,
                token.getRenewableUntilMs());
        return new ControllerResult<>(
                List.of(TokenRules.changed(token.toBuilder().setExpiresAtMs(expiresAtMs).build())),
                new ExpireDelegationTokenResponseData().setExpiryTimestampMs(expiresAtMs));
    }

    private static ControllerResult<ExpireDelegationTokenResponseData> refused(Errors error) {
        return ControllerResult
                .withoutRecords(new ExpireDelegationTokenResponseData().setErrorCode(error.code())
                        .setExpiryTimestampMs(-1));
    }
}
