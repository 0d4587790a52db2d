package io.tidemark.broker.mirror.sync;

import io.tidemark.broker.mirror.port.SyncFailure;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.ConfigEntry;
import io.tidemark.common.metadata.record.MirroredTopicChanged;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.mirror.SourceMetadata;
import io.tidemark.common.mirror.SourceTopicDefinition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** The part of a round that copies topics, partitions and configs. */
final class TopicSync {
    private static final int TOPICS_PER_REQUEST = 100;
    private static final int MAX_EXAMPLES = 3;
    private static final byte TOPIC_RESOURCE = org.apache.kafka.common.config.ConfigResource.Type.TOPIC.id();

    private record Omission(String key, String reason) {}

    private final SyncRound round;
    private final Map<Omission, List<String>> omissions = new LinkedHashMap<>();

    TopicSync(SyncRound round) {
        this.round = round;
    }

    /** Creates or updates the topics that differ. */
    void run(List<MetadataResponseTopic> topics) {
        topics.stream().filter(each -> !each.partitions().isEmpty())
                .gather(Gatherers.windowFixed(TOPICS_PER_REQUEST)).forEach(this::copy);
        omissions.forEach((omission, names) -> round.findings().note("config", omission.key(),
                "Not copied, since %s: %s%s.".formatted(omission.reason(),
                        names.stream().limit(MAX_EXAMPLES).collect(Collectors.joining(", ")),
                        names.size() > MAX_EXAMPLES ? " and " + (names.size() - MAX_EXAMPLES) + " more"
                                : "")));
    }

    private void copy(List<MetadataResponseTopic> topics) {
        DescribeConfigsRequestData request = new DescribeConfigsRequestData().setResources(topics.stream()
                .map(each -> new DescribeConfigsResource().setResourceType(TOPIC_RESOURCE)
                        .setResourceName(each.name()).setConfigurationKeys(null))
                .toList());
        Map<String, DescribeConfigsResult> configs = new HashMap<>();
        round.source().anyBroker().call(request, DescribeConfigsResponseData.class).results()
                .forEach(each -> configs.put(each.resourceName(), each));
        SourceMetadata.Builder changes = SourceMetadata.newBuilder();
        for (MetadataResponseTopic each : topics)
            round.findings().attempt("topic", each.name(),
                    () -> difference(each, configsOf(configs.get(each.name())))
                            .ifPresent(changes::addTopics));
        if (changes.getTopicsCount() > 0 && round.apply(changes) && !round.isCheck())
            round.here().awaitImage(image -> changes.getTopicsList().stream()
                    .allMatch(each -> partitionCount(each.getName(), image) >= each.getPartitionCount()));
    }

    static int partitionCount(String name, ClusterImage image) {
        TopicImage topic = image.topics().topic(name);
        return topic == null ? 0 : topic.partitions().size();
    }

    private static List<DescribeConfigsResourceResult> configsOf(@Nullable DescribeConfigsResult result) {
        if (result == null)
            throw new SyncFailure("The source has not returned its configs.");
        Errors error = Errors.forCode(result.errorCode());
        if (error != Errors.NONE)
            throw new SyncFailure("Failed to read its configs: " + error + "."
                    + (error == Errors.TOPIC_AUTHORIZATION_FAILED
                            ? " " + SyncFailure.grant("DescribeConfigs", "--topic " + result.resourceName())
                            : ""));
        return result.configs();
    }

    private Optional<SourceTopicDefinition> difference(MetadataResponseTopic topic,
            List<DescribeConfigsResourceResult> configs) {
        ClusterImage image = round.here().image();
        if (round.isCheck() && configs.stream().anyMatch(TopicSync::isOldFormat))
            round.findings().block("topic", topic.name(), SourceSample.OLD_FORMAT);
        List<ConfigEntry> changes = new ConfigTranslation(round.here().images().settings().of(""),
                image.configs().of(ConfigResource.topic(topic.name())).values(),
                round.replicasHere(topic, image),
                (key, reason) -> omissions.computeIfAbsent(new Omission(key, reason), _ -> new ArrayList<>())
                        .add(topic.name()))
                .changes(configs);
        if (changes.isEmpty() && partitionCount(topic.name(), image) >= topic.partitions().size())
            return Optional.empty();
        // An operator may delete the copy before the controller has this change, which then creates it again.
        SourceTopicDefinition.Builder definition = SourceTopicDefinition.newBuilder().setName(topic.name())
                .setPartitionCount(topic.partitions().size()).addAllConfigs(changes)
                .setReplicationFactor(round.replicasHere(topic, image));
        TopicImage copy = image.topics().topic(topic.name());
        MirroredTopicChanged state = copy == null ? null : image.mirrors().topic(copy.id());
        // A source that is upgraded gives ids to topics whose copies have none.
        if (!topic.topicId().equals(Uuid.ZERO_UUID)
                && (state == null || !UuidValues.toUuid(state.getSourceTopicId()).equals(Uuid.ZERO_UUID)))
            definition.setId(UuidValues.of(topic.topicId()));
        return Optional.of(definition.build());
    }

    private static boolean isOldFormat(DescribeConfigsResourceResult config) {
        return config.name().equals("message.format.version")
                && String.valueOf(config.value()).matches("0\\.(8|9|10)\\b.*");
    }

}
