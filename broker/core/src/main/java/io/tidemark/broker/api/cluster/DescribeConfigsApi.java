package io.tidemark.broker.api.cluster;

import io.tidemark.broker.api.AccessRule;
import io.tidemark.broker.api.ApiHandler;
import io.tidemark.broker.api.ApiRequest;
import io.tidemark.broker.api.TopicNameChecks;
import io.tidemark.broker.net.Responder;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.common.config.ConfigSource;
import io.tidemark.common.config.NodeConfig;
import io.tidemark.common.config.TopicConfig;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.DynamicConfigKeys;
import io.tidemark.common.config.key.NodeKeys;
import io.tidemark.common.config.key.ReplicationKeys;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.ConfigResourceType;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * DescribeConfigs (key 32), all versions: configs of topics, of this broker, of all brokers (cluster defaults), of
 * groups, of client metrics subscriptions, and the levels of this broker's loggers (KIP-412).
 */
public final class DescribeConfigsApi
        implements
            ApiHandler<DescribeConfigsRequestData, DescribeConfigsResponseData> {
    /** The most configs in a response besides those of each topic once: a few bytes ask for hundreds of them. */
    private static final int MAX_OTHER_CONFIGS = 100_000;

    private final NodeConfig node;
    private final MetadataCache images;
    private final LoggerConfigs loggers;

    DescribeConfigsApi(NodeConfig node, MetadataCache images, LoggerConfigs loggers) {
        this.node = node;
        this.images = images;
        this.loggers = loggers;
    }

    @Override
    public ApiKeys key() {
        return ApiKeys.DESCRIBE_CONFIGS;
    }

    @Override
    public AccessRule<DescribeConfigsRequestData, DescribeConfigsResponseData> accessRule() {
        return ConfigRules.describe();
    }

    @Override
    public void handle(ApiRequest<DescribeConfigsRequestData> request,
            Responder<DescribeConfigsResponseData> responder) {
        DescribeConfigsResponseData response = new DescribeConfigsResponseData();
        ClusterImage image = images.get();
        Set<String> topics = new HashSet<>();
        int otherConfigs = 0;
        for (DescribeConfigsResource resource : request.body().resources()) {
            boolean isNewTopic = resource
                    .resourceType() == org.apache.kafka.common.config.ConfigResource.Type.TOPIC.id()
                    && topics.add(resource.resourceName());
            DescribeConfigsResult result = isNewTopic || otherConfigs < MAX_OTHER_CONFIGS
                    ? describe(resource, image, request.body())
                    : refused(emptyResult(resource), Errors.POLICY_VIOLATION,
                            "Too many configs; describe fewer resources at once.");
            otherConfigs += isNewTopic ? 0 : Math.max(1, result.configs().size());
            response.results().add(result);
        }
        responder.respond(response);
    }

    private static DescribeConfigsResult emptyResult(DescribeConfigsResource resource) {
        return new DescribeConfigsResult().setResourceType(resource.resourceType())
                .setResourceName(resource.resourceName()).setErrorMessage("");
    }

    private DescribeConfigsResult describe(DescribeConfigsResource resource, ClusterImage image,
            DescribeConfigsRequestData request) {
        DescribeConfigsResult result = emptyResult(resource);
        return switch (org.apache.kafka.common.config.ConfigResource.Type.forId(resource.resourceType())) {
            case TOPIC -> topic(result, resource, image, request);
            case BROKER -> broker(result, resource, image, request);
            case GROUP -> named(result, resource, request, DynamicConfigKeys.GROUP, ConfigSource.GROUP_CONFIG,
                    ConfigResourceType.GROUP, image);
            case CLIENT_METRICS -> named(result, resource, request, DynamicConfigKeys.CLIENT_METRICS,
                    ConfigSource.CLIENT_METRICS_CONFIG, ConfigResourceType.CLIENT_METRICS, image);
            case BROKER_LOGGER -> logger(result, resource);
            case UNKNOWN -> refused(result, Errors.INVALID_REQUEST,
                    "Unsupported config resource type " + resource.resourceType() + ".");
        };
    }

    private DescribeConfigsResult logger(DescribeConfigsResult result, DescribeConfigsResource resource) {
        String wrongBroker = loggers.checkBrokerId(resource.resourceName());
        return wrongBroker == null ? result.setConfigs(loggers.describe(resource.configurationKeys()))
                : refused(result, Errors.INVALID_REQUEST, wrongBroker);
    }

    private static DescribeConfigsResult refused(DescribeConfigsResult result, Errors error, String why) {
        return result.setErrorCode(error.code()).setErrorMessage(why);
    }

    private DescribeConfigsResult topic(DescribeConfigsResult result, DescribeConfigsResource resource,
            ClusterImage image, DescribeConfigsRequestData request) {
        String name = resource.resourceName();
        if (TopicNameChecks.isInvalid(name))
            return refused(result, Errors.INVALID_TOPIC_EXCEPTION,
                    "Invalid topic name '" + name + "'.");
        TopicImage topic = image.topics().topic(name);
        if (topic == null)
            return refused(result, Errors.UNKNOWN_TOPIC_OR_PARTITION, "");
        TopicConfig config = images.settings().of(name);
        int replicas = topic.partitions().get(0).replicas().size();
        List<String> named = Objects.requireNonNullElse(resource.configurationKeys(), List.of());
        return add(result, resource, request, DynamicConfigKeys.TOPIC.all().stream()
                .filter(key -> named.isEmpty() ? config.lists(key) : named.contains(key.name()))
                .map(key -> DescribedConfig.ofTopic(key, config, replicas)));
    }

    private DescribeConfigsResult broker(DescribeConfigsResult result, DescribeConfigsResource resource,
            ClusterImage image, DescribeConfigsRequestData request) {
        String name = resource.resourceName();
        Map<String, String> cluster = image.configs().of(ConfigResource.CLUSTER_DEFAULT).values();
        if (name.isEmpty())
            return add(result, resource, request, cluster.keySet().stream()
                    .flatMap(set -> DynamicConfigKeys.CLUSTER_DEFAULT.find(set).stream())
                    .map(key -> DescribedConfig.ofAllBrokers(key, node, cluster)));
        if (!name.equals(Integer.toString(node.nodeId())))
            return refused(result, Errors.INVALID_REQUEST, "This is broker " + node.nodeId()
                    + ", which can describe its own configs and the cluster defaults, but not those of '"
                    + name
                    + "'.");
        Map<String, String> own = image.configs().of(ConfigResource.broker(node.nodeId())).values();
        return add(result, resource, request, Stream.concat(
                DynamicConfigKeys.BROKER.all().stream()
                        .map(key -> key.name().equals(ReplicationKeys.DEFAULT_REPLICATION_FACTOR.name())
                                ? DescribedConfig.ofDefaultFactor(node, image.brokers().byId().size())
                                : DescribedConfig.ofBroker(key, node, own, cluster)),
                ofListeners(own, cluster)));
    }

    /** Returns the configs that are set for single listeners, at run time or in the file. */
    private Stream<DescribedConfig<?>> ofListeners(Map<String, String> own, Map<String, String> cluster) {
        Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        names.addAll(own.keySet());
        names.addAll(node.listenerOverrideNames());
        return names.stream().filter(name -> NodeKeys.find(name).isEmpty())
                .flatMap(name -> DynamicConfigKeys.BROKER.find(name).stream()
                        .filter(ConfigKey::isPerListener)
                        .map(key -> DescribedConfig.ofListener(name, key, node, own, cluster)));
    }

    private DescribeConfigsResult named(DescribeConfigsResult result, DescribeConfigsResource resource,
            DescribeConfigsRequestData request, DynamicConfigKeys keys, ConfigSource source,
            ConfigResourceType type, ClusterImage image) {
        if (resource.resourceName().isEmpty())
            return refused(result, Errors.INVALID_REQUEST, "The resource name is empty.");
        Map<String, String> set = image.configs().of(new ConfigResource(type, resource.resourceName()))
                .values();
        Map<String, String> own = image.configs().of(ConfigResource.broker(node.nodeId())).values();
        Map<String, String> cluster = image.configs().of(ConfigResource.CLUSTER_DEFAULT).values();
        return add(result, resource, request, keys.all().stream()
                .map(key -> DescribedConfig.ofResource(key, node, source, set, own, cluster)));
    }

    /** Adds the requested configs, sorted by name. */
    private static DescribeConfigsResult add(DescribeConfigsResult result, DescribeConfigsResource resource,
            DescribeConfigsRequestData request, Stream<? extends DescribedConfig<?>> keys) {
        List<String> names = resource.configurationKeys();
        keys.filter(each -> !each.key().isInternal()
                && (names == null || names.isEmpty() || names.contains(each.name())))
                .sorted(Comparator.comparing(DescribedConfig::name))
                .forEach(each -> result.configs()
                        .add(each.toResult(request.includeSynonyms(), request.includeDocumentation())));
        return result;
    }
}
