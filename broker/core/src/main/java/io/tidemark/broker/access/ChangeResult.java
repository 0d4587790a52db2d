package io.tidemark.broker.access;

import io.tidemark.broker.api.AuditDraft;
import io.tidemark.common.access.StandardAcl;
import io.tidemark.common.audit.AuditResource;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.record.DelegationTokenChanged;
import io.tidemark.common.sasl.TokenSecret;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.CreateDelegationTokenRequestData;
import org.apache.kafka.common.message.CreateDelegationTokenResponseData;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DeleteAclsResponseData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.ExpireDelegationTokenRequestData;
import org.apache.kafka.common.message.ExpireDelegationTokenResponseData;
import org.apache.kafka.common.message.RenewDelegationTokenRequestData;
import org.apache.kafka.common.message.RenewDelegationTokenResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Describes the changes that only a response names, for the audit log: the ACLs that a filter has matched, topics that
 * were deleted by id, and delegation tokens. The HMAC of a token is its password, and is left out.
 */
final class ChangeResult {
    private ChangeResult() {}

    /**
     * Returns one draft for each change.
     *
     * @param before the metadata when the request arrived, in which a token is found by its HMAC
     */
    static Stream<AuditDraft> describe(ApiMessage request, ApiMessage response, ClusterImage before) {
        return switch (request) {
            case DeleteAclsRequestData _ -> removedAcls((DeleteAclsResponseData) response);
            case DeleteTopicsRequestData it -> deletedById(it, (DeleteTopicsResponseData) response);
            case CreateDelegationTokenRequestData it ->
                createdToken(it, (CreateDelegationTokenResponseData) response);
            case RenewDelegationTokenRequestData it when response instanceof RenewDelegationTokenResponseData result ->
                changedToken(it.hmac(), result.errorCode(), result.expiryTimestampMs(), before);
            case ExpireDelegationTokenRequestData it when response instanceof ExpireDelegationTokenResponseData result ->
                changedToken(it.hmac(), result.errorCode(), result.expiryTimestampMs(), before);
            default -> Stream.empty();
        };
    }

    private static Stream<AuditDraft> removedAcls(DeleteAclsResponseData response) {
        return response.filterResults().stream().flatMap(each -> each.matchingAcls().stream())
                .map(each -> new StandardAcl(each.resourceType(), each.resourceName(),
                        each.patternType(), each.principal(), each.host(), each.operation(),
                        each.permissionType()))
                .distinct()
                .map(each -> ForwardedChange.acl(each, "removed ").withValues(each.properties(), Map.of()));
    }

    private static Stream<AuditDraft> deletedById(DeleteTopicsRequestData request,
            DeleteTopicsResponseData response) {
        Set<Uuid> ids = request.topics().stream().filter(each -> each.name() == null)
                .map(DeleteTopicState::topicId).collect(Collectors.toSet());
        return response.responses().stream()
                .filter(each -> each.errorCode() == Errors.NONE.code() && ids.contains(each.topicId()))
                .map(each -> AuditDraft.change(AuditResource.topic(each.name()),
                        each.topicId() + " was " + each.name()));
    }

    private static Stream<AuditDraft> createdToken(CreateDelegationTokenRequestData request,
            CreateDelegationTokenResponseData response) {
        if (response.errorCode() != Errors.NONE.code())
            return ofToken("", response.errorCode(), "a token of "
                    + (request.ownerPrincipalName() == null ? "its own" : request.ownerPrincipalName()));
        return ofToken(response.tokenId(), response.errorCode(),
                "token %s of %s:%s, renewers %s, expires %s".formatted(response.tokenId(),
                        response.principalType(), response.principalName(),
                        request.renewers().stream()
                                .map(each -> each.principalType() + ":" + each.principalName())
                                .toList(),
                        Instant.ofEpochMilli(response.expiryTimestampMs())));
    }

    private static Stream<AuditDraft> changedToken(byte[] hmac, short error, long expiryMs,
            ClusterImage before) {
        DelegationTokenChanged token = before.access().token(TokenSecret.digest(hmac));
        String expiry = error == Errors.NONE.code() ? ", expires " + Instant.ofEpochMilli(expiryMs) : "";
        return token == null ? ofToken("", error, "a token that this broker does not know yet" + expiry)
                : ofToken(token.getTokenId(), error,
                        "token " + token.getTokenId() + " of " + token.getOwner() + expiry);
    }

    private static Stream<AuditDraft> ofToken(String id, short error, String summary) {
        return Stream.of(AuditDraft.change(AuditResource.of(ResourceType.DELEGATION_TOKEN, id), summary)
                .withErrors(List.of(new ApiError(error, null))));
    }
}
