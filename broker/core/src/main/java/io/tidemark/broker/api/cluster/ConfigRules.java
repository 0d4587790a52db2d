package io.tidemark.broker.api.cluster;

import io.tidemark.broker.access.NamedResourcesRule.Answered;
import io.tidemark.broker.api.AccessRule;
import io.tidemark.common.access.AccessRight;
import io.tidemark.common.access.ApiOperations;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData.AlterConfigsResourceResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/**
 * The rules of requests for configs. Those of a topic or a group need a right to that topic or group, all others one to
 * the cluster.
 */
final class ConfigRules {
    private ConfigRules() {}

    /** DescribeConfigs. */
    static AccessRule<DescribeConfigsRequestData, DescribeConfigsResponseData> describe() {
        return new ResourceListRule<>(
                new ResourceListRule.RequestList<DescribeConfigsRequestData, DescribeConfigsResource>(
                        DescribeConfigsRequestData::resources,
                        each -> right(ApiKeys.DESCRIBE_CONFIGS, each.resourceType(),
                                each.resourceName())),
                Answered.list(DescribeConfigsResponseData::new,
                        DescribeConfigsResponseData::results, DescribeConfigsResponseData::setResults),
                (each, error, message) -> new DescribeConfigsResult().setResourceType(each.resourceType())
                        .setResourceName(each.resourceName()).setErrorCode(error).setErrorMessage(message));
    }

    /** AlterConfigs. */
    static AccessRule<AlterConfigsRequestData, AlterConfigsResponseData> alter() {
        return new ResourceListRule<>(
                new ResourceListRule.RequestList<AlterConfigsRequestData, AlterConfigsRequestData.AlterConfigsResource>(
                        AlterConfigsRequestData::resources,
                        each -> right(ApiKeys.ALTER_CONFIGS, each.resourceType(), each.resourceName())),
                Answered.list(AlterConfigsResponseData::new,
                        AlterConfigsResponseData::responses, AlterConfigsResponseData::setResponses),
                (each, error, message) -> new AlterConfigsResponseData.AlterConfigsResourceResponse()
                        .setResourceType(each.resourceType()).setResourceName(each.resourceName())
                        .setErrorCode(error).setErrorMessage(message));
    }

    /** IncrementalAlterConfigs. */
    static AccessRule<IncrementalAlterConfigsRequestData, IncrementalAlterConfigsResponseData> alterIncrementally() {
        return new ResourceListRule<>(
                new ResourceListRule.RequestList<IncrementalAlterConfigsRequestData, IncrementalAlterConfigsRequestData.AlterConfigsResource>(
                        IncrementalAlterConfigsRequestData::resources,
                        each -> right(ApiKeys.INCREMENTAL_ALTER_CONFIGS, each.resourceType(),
                                each.resourceName())),
                Answered.list(IncrementalAlterConfigsResponseData::new,
                        IncrementalAlterConfigsResponseData::responses,
                        IncrementalAlterConfigsResponseData::setResponses),
                (each, error, message) -> new AlterConfigsResourceResponse()
                        .setResourceType(each.resourceType())
                        .setResourceName(each.resourceName()).setErrorCode(error).setErrorMessage(message));
    }

    /** Returns the right that the configs of a resource need; null for an unknown type. */
    static @Nullable AccessRight right(ApiKeys key, byte resourceType, String name) {
        AclOperation operation = ApiOperations.of(key);
        return switch (ConfigResource.Type.forId(resourceType)) {
            case TOPIC -> new AccessRight(operation, ResourceType.TOPIC, name);
            case GROUP -> new AccessRight(operation, ResourceType.GROUP, name);
            case BROKER, BROKER_LOGGER, CLIENT_METRICS -> AccessRight.onCluster(operation);
            case UNKNOWN -> null;
        };
    }
}
