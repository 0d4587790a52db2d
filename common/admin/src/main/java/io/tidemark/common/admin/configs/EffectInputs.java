package io.tidemark.common.admin.configs;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * What the effects of one change follow from. If the change is for many topics, each question goes to the cluster once
 * for all of them. Owned by one thread.
 */
final class EffectInputs {
    private final ClusterClient cluster;
    private final List<String> topics;
    private final long nowMs;
    private final Map<ConfigResource, KafkaFuture<Config>> configs = new HashMap<>();
    private @Nullable Collection<Node> brokers;
    private @Nullable RecordCounter ofTopics;
    private @Nullable CommandException timeout;

    /** @param topics those that are changed; none for a change of brokers */
    EffectInputs(ClusterClient cluster, List<String> topics, long nowMs) {
        this.cluster = cluster;
        this.topics = topics;
        this.nowMs = nowMs;
    }

    ClusterClient cluster() {
        return cluster;
    }

    long nowMs() {
        return nowMs;
    }

    Collection<Node> brokers() throws CommandException {
        if (brokers == null)
            brokers = cluster.brokers();
        return brokers;
    }

    /** After a timeout the other topics fail at once, instead of waiting as long each. */
    void noteFailure(CommandException failure) {
        if (failure.getCause() instanceof TimeoutException)
            timeout = failure;
    }

    SettingLayers layers(ConfigResource resource) throws CommandException {
        if (timeout != null)
            throw timeout;
        if (!configs.containsKey(resource))
            configs.putAll(describe(resource.type() != ConfigResource.Type.TOPIC ? List.of(resource)
                    : topics.stream().map(each -> new ConfigResource(resource.type(), each)).toList()));
        return SettingLayers.of(cluster.await(Objects.requireNonNull(configs.get(resource))));
    }

    Map<ConfigResource, KafkaFuture<Config>> describe(List<ConfigResource> resources) {
        return cluster.admin().describeConfigs(resources, new DescribeConfigsOptions().includeSynonyms(true))
                .values();
    }

    RecordCounter counter(Set<String> names) throws CommandException {
        if (topics.isEmpty())
            return new RecordCounter(cluster, cluster.existingTopics(names, null).values(), nowMs);
        if (ofTopics == null)
            ofTopics = new RecordCounter(cluster, cluster.existingTopics(topics, null).values(), nowMs);
        return ofTopics.only(names);
    }
}
