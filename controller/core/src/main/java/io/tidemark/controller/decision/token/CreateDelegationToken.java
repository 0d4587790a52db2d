package io.tidemark.controller.decision.token;

import io.tidemark.common.access.AccessSettings;
import io.tidemark.common.config.key.SecurityKeys;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.record.DelegationTokenChanged;
import io.tidemark.common.sasl.TokenSecret;
import io.tidemark.controller.decision.ControllerResult;
import io.tidemark.controller.decision.Decision;
import io.tidemark.controller.decision.DecisionContext;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.CreateDelegationTokenRequestData;
import org.apache.kafka.common.message.CreateDelegationTokenRequestData.CreatableRenewers;
import org.apache.kafka.common.message.CreateDelegationTokenResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** Creates a delegation token for the principal of the request, or for the one that it names (KIP-373). */
public final class CreateDelegationToken
        implements
            Decision<CreateDelegationTokenRequestData, CreateDelegationTokenResponseData> {
    /** The most tokens of a cluster, since each request about a token searches all of them. */
    static final int MAX_TOKENS = 50_000;

    /** The most renewers of a token. */
    static final int MAX_RENEWERS = 100;

    @Override
    public ControllerResult<CreateDelegationTokenResponseData> decide(ClusterImage image,
            CreateDelegationTokenRequestData request, DecisionContext context) {
        KafkaPrincipal requester = AccessSettings.principal(context.principal());
        KafkaPrincipal owner = owner(request, requester);
        CreateDelegationTokenResponseData response = new CreateDelegationTokenResponseData()
                .setPrincipalType(owner.getPrincipalType()).setPrincipalName(owner.getName())
                .setTokenRequesterPrincipalType(requester.getPrincipalType())
                .setTokenRequesterPrincipalName(requester.getName());
        Errors error = refuse(image, request, owner, context);
        if (error != Errors.NONE)
            return ControllerResult.withoutRecords(response.setErrorCode(error.code()).setIssueTimestampMs(-1)
                    .setExpiryTimestampMs(-1).setMaxTimestampMs(-1));
        TokenSecret secret = TokenSecret.of(context.config()).orElseThrow();
        String id = newId(image, context);
        byte[] hmac = secret.hmac(id);
        DelegationTokenChanged token = token(request, context).setTokenId(id).setOwner(owner.toString())
                .setRequester(requester.toString()).setHmacDigest(TokenSecret.digest(hmac)).build();
        return new ControllerResult<>(List.of(TokenRules.changed(token)),
                response.setTokenId(id).setHmac(hmac).setIssueTimestampMs(token.getIssuedAtMs())
                        .setMaxTimestampMs(token.getRenewableUntilMs())
                        .setExpiryTimestampMs(token.getExpiresAtMs()));
    }

    private static KafkaPrincipal owner(CreateDelegationTokenRequestData request, KafkaPrincipal requester) {
        String name = request.ownerPrincipalName();
        return name == null || name.isEmpty() ? requester
                : new KafkaPrincipal(String.valueOf(request.ownerPrincipalType()), name);
    }

    private static Errors refuse(ClusterImage image, CreateDelegationTokenRequestData request,
            KafkaPrincipal owner, DecisionContext context) {
        Errors missing = TokenRules.availability(image, context.config());
        if (missing != Errors.NONE)
            return missing;
        boolean isOfUsers = owner.getPrincipalType().equals(KafkaPrincipal.USER_TYPE) && request.renewers()
                .stream().allMatch(each -> each.principalType().equals(KafkaPrincipal.USER_TYPE));
        if (!isOfUsers)
            return Errors.INVALID_PRINCIPAL_TYPE;
        return request.renewers().size() > MAX_RENEWERS || image.access().tokens().size() >= MAX_TOKENS
                ? Errors.POLICY_VIOLATION : Errors.NONE;
    }

    private static DelegationTokenChanged.Builder token(CreateDelegationTokenRequestData request,
            DecisionContext context) {
        long longestMs = context.config().get(SecurityKeys.DELEGATION_TOKEN_MAX_LIFETIME_MS);
        long lifetimeMs = request.maxLifetimeMs() > 0 ? Math.min(longestMs, request.maxLifetimeMs())
                : longestMs;
        long renewableUntilMs = TokenRules.expiry(context.nowMs(), lifetimeMs, Long.MAX_VALUE);
        DelegationTokenChanged.Builder token = DelegationTokenChanged.newBuilder()
                .setIssuedAtMs(context.nowMs()).setRenewableUntilMs(renewableUntilMs)
                .setExpiresAtMs(TokenRules.expiry(context.nowMs(),
                        context.config().get(SecurityKeys.DELEGATION_TOKEN_EXPIRY_TIME_MS),
                        renewableUntilMs));
        for (CreatableRenewers each : request.renewers())
            token.addRenewers(new KafkaPrincipal(each.principalType(), each.principalName()).toString());
        return token;
    }

    private static String newId(ClusterImage image, DecisionContext context) {
        String id;
        do {
            id = new Uuid(context.randomness().nextLong(), context.randomness().nextLong()).toString();
        } while (image.access().tokens().containsKey(id));
        return id;
    }
}
