package io.tidemark.broker.access.cluster;

import io.tidemark.broker.access.AccessDecision;
import io.tidemark.broker.access.AccessRule;
import io.tidemark.broker.access.ClientAccess;
import io.tidemark.broker.api.ApiRequest;
import java.util.List;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.message.CreateDelegationTokenRequestData;
import org.apache.kafka.common.message.CreateDelegationTokenResponseData;
import org.apache.kafka.common.message.DescribeDelegationTokenRequestData;
import org.apache.kafka.common.message.DescribeDelegationTokenResponseData;
import org.apache.kafka.common.message.DescribeDelegationTokenResponseData.DescribedDelegationToken;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/**
 * The rules of delegation tokens (KIP-48, KIP-373). A client may always create and describe its own. The active
 * controller checks who renews or expires one, since the request has only its HMAC.
 */
final class DelegationTokenRules {
    private DelegationTokenRules() {}

    static List<AccessRule<?, ?>> all() {
        return List.of(new OfCreation(), new OfDescription(),
                new UnrestrictedRule(ApiKeys.RENEW_DELEGATION_TOKEN),
                new UnrestrictedRule(ApiKeys.EXPIRE_DELEGATION_TOKEN));
    }

    /** A token of another owner needs CreateTokens on that user. */
    private record OfCreation()
            implements
                AccessRule<CreateDelegationTokenRequestData, CreateDelegationTokenResponseData> {
        @Override
        public ApiKeys key() {
            return ApiKeys.CREATE_DELEGATION_TOKEN;
        }

        @Override
        public AccessDecision<CreateDelegationTokenRequestData, CreateDelegationTokenResponseData> admit(
                ApiRequest<CreateDelegationTokenRequestData> request, ClientAccess access) {
            CreateDelegationTokenRequestData body = request.body();
            if (body.ownerPrincipalName() == null || body.ownerPrincipalName().isEmpty())
                return new AccessDecision.Granted<>();
            KafkaPrincipal owner = new KafkaPrincipal(String.valueOf(body.ownerPrincipalType()),
                    body.ownerPrincipalName());
            if (owner.equals(access.principal())
                    || access.may(AclOperation.CREATE_TOKENS, ResourceType.USER, owner.toString()))
                return new AccessDecision.Granted<>();
            return new AccessDecision.Refused<>(new CreateDelegationTokenResponseData()
                    .setErrorCode(Errors.DELEGATION_TOKEN_AUTHORIZATION_FAILED.code())
                    .setIssueTimestampMs(-1).setExpiryTimestampMs(-1)
                    .setMaxTimestampMs(-1)
                    .setPrincipalType(owner.getPrincipalType()).setPrincipalName(owner.getName())
                    // Only versions with these fields can name another owner.
                    .setTokenRequesterPrincipalType(access.principal().getPrincipalType())
                    .setTokenRequesterPrincipalName(access.principal().getName()));
        }
    }

    /** Leaves out the tokens that the client neither owns nor may renew, unless it may describe them. */
    private record OfDescription()
            implements
                AccessRule<DescribeDelegationTokenRequestData, DescribeDelegationTokenResponseData> {
        @Override
        public ApiKeys key() {
            return ApiKeys.DESCRIBE_DELEGATION_TOKEN;
        }

        @Override
        public AccessDecision<DescribeDelegationTokenRequestData, DescribeDelegationTokenResponseData> admit(
                ApiRequest<DescribeDelegationTokenRequestData> request, ClientAccess access) {
            return new AccessDecision.Restricted<>(request.body(), response -> response.setTokens(
                    response.tokens().stream().filter(token -> maySee(token, access)).toList()));
        }

        private static boolean maySee(DescribedDelegationToken token, ClientAccess access) {
            KafkaPrincipal owner = new KafkaPrincipal(token.principalType(), token.principalName());
            KafkaPrincipal requester = new KafkaPrincipal(token.tokenRequesterPrincipalType(),
                    token.tokenRequesterPrincipalName());
            return owner.equals(access.principal()) || requester.equals(access.principal())
                    || token.renewers().stream().anyMatch(each -> new KafkaPrincipal(each.principalType(),
                            each.principalName()).equals(access.principal()))
                    || access.may(AclOperation.DESCRIBE, ResourceType.DELEGATION_TOKEN, token.tokenId())
                    || access.may(AclOperation.DESCRIBE_TOKENS, ResourceType.USER, owner.toString());
        }
    }
}
