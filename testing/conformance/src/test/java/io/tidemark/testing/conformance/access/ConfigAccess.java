package io.tidemark.testing.conformance.access;

import static io.tidemark.testing.conformance.access.RecordAccess.TOPICS;
import static io.tidemark.testing.conformance.access.TestPrincipals.GROUP;
import static io.tidemark.testing.conformance.access.TestPrincipals.OTHER_GROUP;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.EntityData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.EntryData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.OpData;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterConfigsResource;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData.AlterableConfig;
import org.apache.kafka.common.message.ListConfigResourcesRequestData;
import org.apache.kafka.common.protocol.ApiKeys;

/** The requests about configs and quotas. */
final class ConfigAccess {
    private ConfigAccess() {}

    static List<AccessRequest> all() {
        return List.of(
                AccessRequest.of(ApiKeys.DESCRIBE_CONFIGS, 4, "of everything", describe()),
                AccessRequest.of(ApiKeys.ALTER_CONFIGS, 2, "of everything, only validated", alter()),
                AccessRequest.of(ApiKeys.INCREMENTAL_ALTER_CONFIGS, 1, "of everything, only validated",
                        alterIncrementally()),
                AccessRequest.of(ApiKeys.LIST_CONFIG_RESOURCES, 0, "client metrics",
                        new ListConfigResourcesRequestData()),
                AccessRequest.of(ApiKeys.LIST_CONFIG_RESOURCES, 1, "brokers",
                        new ListConfigResourcesRequestData()
                                .setResourceTypes(List.of(ConfigResource.Type.BROKER.id()))),
                AccessRequest.of(ApiKeys.DESCRIBE_CLIENT_QUOTAS, 1, "all",
                        new DescribeClientQuotasRequestData()),
                AccessRequest.of(ApiKeys.ALTER_CLIENT_QUOTAS, 1, "only validated",
                        new AlterClientQuotasRequestData().setValidateOnly(true)
                                .setEntries(List.of(new EntryData()
                                        .setEntity(List.of(
                                                new EntityData().setEntityType("user").setEntityName("ann")))
                                        .setOps(List.of(
                                                new OpData().setKey("producer_byte_rate").setValue(1e6)))))));
    }

    private static List<ConfigResource> resources() {
        List<ConfigResource> all = new ArrayList<>();
        TOPICS.forEach(each -> all.add(new ConfigResource(ConfigResource.Type.TOPIC, each)));
        all.add(new ConfigResource(ConfigResource.Type.BROKER, "1"));
        all.add(new ConfigResource(ConfigResource.Type.BROKER_LOGGER, "1"));
        all.add(new ConfigResource(ConfigResource.Type.CLIENT_METRICS, "metrics"));
        all.add(new ConfigResource(ConfigResource.Type.GROUP, GROUP));
        all.add(new ConfigResource(ConfigResource.Type.GROUP, OTHER_GROUP));
        return all;
    }

    private static DescribeConfigsRequestData describe() {
        return new DescribeConfigsRequestData().setResources(resources().stream()
                .map(each -> new DescribeConfigsResource().setResourceType(each.type().id())
                        .setResourceName(each.name()).setConfigurationKeys(null))
                .toList());
    }

    private static AlterConfigsRequestData alter() {
        AlterConfigsRequestData request = new AlterConfigsRequestData().setValidateOnly(true);
        for (ConfigResource each : resources()) {
            if (each.type() != ConfigResource.Type.BROKER_LOGGER)
                request.resources().add(new AlterConfigsRequestData.AlterConfigsResource()
                        .setResourceType(each.type().id()).setResourceName(each.name()));
        }
        return request;
    }

    private static IncrementalAlterConfigsRequestData alterIncrementally() {
        IncrementalAlterConfigsRequestData request = new IncrementalAlterConfigsRequestData()
                .setValidateOnly(true);
        for (ConfigResource each : resources()) {
            AlterConfigsResource resource = new AlterConfigsResource().setResourceType(each.type().id())
                    .setResourceName(each.name());
            if (each.type() == ConfigResource.Type.BROKER_LOGGER)
                resource.configs().add(new AlterableConfig().setName("root").setValue("INFO"));
            request.resources().add(resource);
        }
        return request;
    }
}
