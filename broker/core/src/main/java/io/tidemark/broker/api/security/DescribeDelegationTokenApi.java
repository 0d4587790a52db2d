package io.tidemark.broker.api.security;

import io.tidemark.broker.api.AccessDecision;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.ClientAccess;
import io.tidemark.broker.net.Responder;
import io.tidemark.common.access.AccessSettings;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.record.DelegationTokenChanged;
import io.tidemark.common.sasl.TokenSecret;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.DescribeDelegationTokenRequestData;
import org.apache.kafka.common.message.DescribeDelegationTokenRequestData.DescribeDelegationTokenOwner;
import org.apache.kafka.common.message.DescribeDelegationTokenResponseData;
import org.apache.kafka.common.message.DescribeDelegationTokenResponseData.DescribedDelegationToken;
import org.apache.kafka.common.message.DescribeDelegationTokenResponseData.DescribedDelegationTokenRenewer;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.token.delegation.TokenInformation;

/**
 * DescribeDelegationToken (key 41), all versions: the tokens of all owners, or of those that are named, with their
 * HMACs.
 */
public final class DescribeDelegationTokenApi
        implements
            ApiHandler<DescribeDelegationTokenRequestData, DescribeDelegationTokenResponseData> {
    private final Supplier<ClusterImage> images;
    private final Optional<TokenSecret> secret;

    /** @param secret of delegation tokens; empty if the node has none */
    public DescribeDelegationTokenApi(Supplier<ClusterImage> images, Optional<TokenSecret> secret) {
        this.images = images;
        this.secret = secret;
    }

    @Override
    public ApiKeys key() {
        return ApiKeys.DESCRIBE_DELEGATION_TOKEN;
    }

    /** Leaves out the tokens that the client neither owns nor may renew, unless it may describe them. */
    @Override
    public AccessRule<DescribeDelegationTokenRequestData, DescribeDelegationTokenResponseData> accessRule() {
        return (request, access) -> new AccessDecision.Restricted<>(request.body(),
                response -> response.setTokens(
                        response.tokens().stream().filter(token -> maySee(token, access)).toList()));
    }

    private static boolean maySee(DescribedDelegationToken token, ClientAccess access) {
        KafkaPrincipal owner = new KafkaPrincipal(token.principalType(), token.principalName());
        KafkaPrincipal requester = new KafkaPrincipal(token.tokenRequesterPrincipalType(),
                token.tokenRequesterPrincipalName());
        KafkaPrincipal client = AccessSettings.plain(access.principal());
        return owner.equals(client) || requester.equals(client)
                || token.renewers().stream().anyMatch(each -> new KafkaPrincipal(each.principalType(),
                        each.principalName()).equals(client))
                || access.may(AclOperation.DESCRIBE, ResourceType.DELEGATION_TOKEN, token.tokenId())
                || access.may(AclOperation.DESCRIBE_TOKENS, ResourceType.USER, owner.toString());
    }

    @Override
    public void handle(ApiRequest<DescribeDelegationTokenRequestData> request,
            Responder<DescribeDelegationTokenResponseData> responder) {
        DescribeDelegationTokenResponseData response = new DescribeDelegationTokenResponseData();
        if (!DelegationTokenClients.mayRequest(request.principal()))
            response.setErrorCode(Errors.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED.code());
        else if (secret.isEmpty())
            response.setErrorCode(Errors.DELEGATION_TOKEN_AUTH_DISABLED.code());
        else
            response.setTokens(describe(secret.get(), request.body().owners()));
        responder.respond(response);
    }

    private List<DescribedDelegationToken> describe(TokenSecret madeWith,
            List<DescribeDelegationTokenOwner> owners) {
        Set<String> wanted = owners == null ? Set.of()
                : owners.stream().map(each -> new KafkaPrincipal(each.principalType(), each.principalName())
                        .toString()).collect(Collectors.toSet());
        return images.get().access().tokens().values().stream()
                .filter(token -> owners == null || wanted.contains(token.getOwner()))
                .filter(madeWith::hasMade)
                .map(token -> described(token, madeWith.hmac(token.getTokenId())))
                .toList();
    }

    private static DescribedDelegationToken described(DelegationTokenChanged token, byte[] hmac) {
        TokenInformation parsed = TokenSecret.describe(token);
        return new DescribedDelegationToken().setTokenId(token.getTokenId()).setHmac(hmac)
                .setPrincipalType(parsed.owner().getPrincipalType())
                .setPrincipalName(parsed.owner().getName())
                .setTokenRequesterPrincipalType(parsed.tokenRequester().getPrincipalType())
                .setTokenRequesterPrincipalName(parsed.tokenRequester().getName())
                .setIssueTimestamp(token.getIssuedAtMs()).setExpiryTimestamp(token.getExpiresAtMs())
                .setMaxTimestamp(token.getRenewableUntilMs())
                .setRenewers(parsed.renewers().stream().map(each -> new DescribedDelegationTokenRenewer()
                        .setPrincipalType(each.getPrincipalType()).setPrincipalName(each.getName()))
                        .toList());
    }
}
