package io.tidemark.common.admin.cluster;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.TopicKeys;
import java.util.List;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.requests.DescribeConfigsRequest;
import org.apache.kafka.common.requests.DescribeConfigsResponse;

/**
 * Reads the settings of a topic that Kafka lacks. Unless the topic has its own values,
 * a broker describes them only on a request that names them, which Kafka's admin client cannot send.
 */
public final class UnlistedTopicConfigs {
    private static final List<String> KEYS = TopicKeys.all().stream()
            .filter(each -> each.isOwn() && !each.isInternal()).map(ConfigKey::name).toList();

    /** The first version with documentation. */
    private static final short VERSION = 3;
    private static final int MAX_BROKERS = 2;

    private UnlistedTopicConfigs() {}

    /** Returns none if the cluster lacks these settings, or if the brokers that were asked do not answer. */
    public static List<ConfigEntry> read(ClusterClient client, String topic) throws CommandException {
        for (Node broker : client.brokers().stream().limit(MAX_BROKERS).toList()) {
            try {
                return entries((DescribeConfigsResponse) client.send(broker, request(topic)));
            } catch (CommandException unanswered) {
                // The topic's other settings are worth showing without these.
            }
        }
        return List.of();
    }

    static DescribeConfigsRequest request(String topic) {
        return request(List.of(topic), KEYS, true);
    }

    static DescribeConfigsRequest request(List<String> topics, List<String> keys, boolean withDocumentation) {
        List<DescribeConfigsResource> resources = topics.stream()
                .map(each -> new DescribeConfigsResource().setResourceType(ConfigResource.Type.TOPIC.id())
                        .setResourceName(each).setConfigurationKeys(keys))
                .toList();
        return new DescribeConfigsRequest.Builder(new DescribeConfigsRequestData()
                .setIncludeDocumentation(withDocumentation).setResources(resources)).build(VERSION);
    }

    /** The entries have no synonyms, since only the admin client can create those. */
    static List<ConfigEntry> entries(DescribeConfigsResponse response) {
        return response.data().results().stream().flatMap(each -> each.configs().stream())
                .map(each -> new ConfigEntry(each.name(), each.value(),
                        DescribeConfigsResponse.ConfigSource.forId(each.configSource()).source(),
                        each.isSensitive(), each.readOnly(), List.of(),
                        DescribeConfigsResponse.ConfigType.forId(each.configType()).type(),
                        each.documentation()))
                .toList();
    }
}
