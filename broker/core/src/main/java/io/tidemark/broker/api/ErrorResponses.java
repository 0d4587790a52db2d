package io.tidemark.broker.api;

import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsResponseData;
import org.apache.kafka.common.message.CreateAclsResponseData.AclCreationResult;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DeleteAclsResponseData;
import org.apache.kafka.common.message.DeleteAclsResponseData.DeleteAclsFilterResult;
import org.apache.kafka.common.message.DescribeAclsRequestData;
import org.apache.kafka.common.message.DescribeAclsResponseData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.requests.AbstractRequest;

/** Builds responses that refuse a request as a whole. */
public final class ErrorResponses {
    private ErrorResponses() {}

    /**
     * Returns the response of the request's own type, with the error wherever that type has room for one. kafka-clients
     * cannot build it for ACLs with an unknown code, and for the SCRAM credentials of all users; it drops the message for
     * DescribeConfigs.
     */
    public static ApiMessage of(ApiKeys key, short version, ApiMessage body, Errors error, String message) {
        return switch (body) {
            case DescribeAclsRequestData _ -> new DescribeAclsResponseData().setErrorCode(error.code())
                    .setErrorMessage(message);
            case CreateAclsRequestData acls ->
                new CreateAclsResponseData().setResults(acls.creations().stream()
                        .map(_ -> new AclCreationResult().setErrorCode(error.code()).setErrorMessage(message))
                        .toList());
            case DeleteAclsRequestData acls ->
                new DeleteAclsResponseData().setFilterResults(acls.filters().stream()
                        .map(_ -> new DeleteAclsFilterResult().setErrorCode(error.code())
                                .setErrorMessage(message))
                        .toList());
            case DescribeConfigsRequestData configs ->
                new DescribeConfigsResponseData().setResults(configs.resources().stream()
                        .map(each -> new DescribeConfigsResponseData.DescribeConfigsResult()
                                .setResourceType(each.resourceType())
                                .setResourceName(each.resourceName()).setErrorCode(error.code())
                                .setErrorMessage(message))
                        .toList());
            case DescribeUserScramCredentialsRequestData all when all.users() == null ->
                new DescribeUserScramCredentialsResponseData().setErrorCode(error.code())
                        .setErrorMessage(message);
            default -> ofParsed(key, version, body, error, message);
        };
    }

    /**
     * Returns the response that kafka-clients builds. It can do that for each other request, but only for one that it
     * has parsed itself.
     */
    private static ApiMessage ofParsed(ApiKeys key, short version, ApiMessage body, Errors error,
            String message) {
        AbstractRequest parsed = AbstractRequest.parseRequest(key, version,
                MessageUtil.toByteBufferAccessor(body, version)).request;
        return parsed.getErrorResponse(0, error.exception(message)).data();
    }
}
