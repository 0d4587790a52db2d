package io.tidemark.broker.access;

import io.tidemark.common.access.StandardAcl;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.sasl.TokenSecret;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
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

/**
 * Describes the changes that only a response names, for the audit log: the ACLs that a filter has matched, topics that
 * were deleted by id, and delegation tokens. The HMAC of a token is its password, and is left out.
 */
final class ChangeResult {
    private ChangeResult() {}

    /**
     * Returns one text for each change.
     *
     * @param before the metadata when the request arrived, in which a token is found by its HMAC
     */
    static Stream<String> describe(ApiMessage request, ApiMessage response, ClusterImage before) {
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

    private static Stream<String> removedAcls(DeleteAclsResponseData response) {
        return response.filterResults().stream().flatMap(each -> each.matchingAcls().stream())
                .map(each -> "removed " + new StandardAcl(each.resourceType(), each.resourceName(),
                        each.patternType(), each.principal(), each.host(), each.operation(),
                        each.permissionType()))
                .distinct();
    }

    private static Stream<String> deletedById(DeleteTopicsRequestData request,
            DeleteTopicsResponseData response) {
        Set<Uuid> ids = request.topics().stream().filter(each -> each.name() == null)
                .map(DeleteTopicState::topicId).collect(Collectors.toSet());
        return response.responses().stream()
                .filter(each -> each.errorCode() == Errors.NONE.code() && ids.contains(each.topicId()))
                .map(each -> each.topicId() + " was " + each.name());
    }

    private static Stream<String> createdToken(CreateDelegationTokenRequestData request,
            CreateDelegationTokenResponseData response) {
        if (response.errorCode() != Errors.NONE.code())
            return ifUnknown(response.errorCode(), () -> "a token of "
                    + (request.ownerPrincipalName() == null ? "its own" : request.ownerPrincipalName()));
        return Stream.of("token %s of %s:%s, renewers %s, expires %s".formatted(response.tokenId(),
                response.principalType(), response.principalName(),
                request.renewers().stream().map(each -> each.principalType() + ":" + each.principalName())
                        .toList(),
                Instant.ofEpochMilli(response.expiryTimestampMs())));
    }

    private static Stream<String> changedToken(byte[] hmac, short error, long expiryMs, ClusterImage before) {
        return error == Errors.NONE.code()
                ? Stream.of(token(hmac, before) + ", expires " + Instant.ofEpochMilli(expiryMs))
                : ifUnknown(error, () -> token(hmac, before));
    }

    /** A request that timed out may have been carried out; after any other error it was not. */
    private static Stream<String> ifUnknown(short error, Supplier<String> change) {
        return error == Errors.REQUEST_TIMED_OUT.code() ? Stream.of(change.get() + ", outcome unknown")
                : Stream.empty();
    }

    private static String token(byte[] hmac, ClusterImage image) {
        return Optional.ofNullable(image.access().token(TokenSecret.digest(hmac)))
                .map(each -> "token " + each.getTokenId() + " of " + each.getOwner())
                .orElse("a token that this broker does not know yet");
    }
}
