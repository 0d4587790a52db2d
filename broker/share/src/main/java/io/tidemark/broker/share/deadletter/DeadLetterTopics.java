package io.tidemark.broker.share.deadletter;

import io.tidemark.broker.api.TopicCreator;
import io.tidemark.broker.coordinator.config.GroupConfigValues;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.share.DeadLetters.GivenUp;
import io.tidemark.broker.share.ShareKeys;
import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.config.TopicConfig;
import io.tidemark.common.config.key.SecurityKeys;
import io.tidemark.common.config.key.TopicKeys;
import io.tidemark.common.id.AutomaticLetterTopic;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.NodeRevision;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.TopicIdPartition;

/** Finds the dead-letter topics of groups in the newest metadata. */
final class DeadLetterTopics {
    /** Room for the headers of a letter, of which the group's id alone may have 32 KiB. */
    static final int HEADERS_BYTES = 64 << 10;

    private static final String OPEN = "errors.deadletterqueue.group.enable=true";

    private final MetadataCache images;
    private final GroupConfigValues groups;

    DeadLetterTopics(MetadataCache images) {
        this.images = images;
        groups = new GroupConfigValues(images);
    }

    /** Returns whether a group has a dead-letter topic, whatever its state. Safe on any thread. */
    boolean hasTopic(String groupId) {
        return !nameOf(groupId).isEmpty();
    }

    private String nameOf(String groupId) {
        return groups.get(groupId, ShareKeys.ERRORS_DEADLETTERQUEUE_TOPIC_NAME);
    }

    /**
     * Finds the destination of some records. Called on the shard that applies the metadata, so that a topic is never
     * seen without the configs that it was created with.
     */
    Destination of(GivenUp records) {
        ClusterImage image = images.get();
        if (!isLedHere(records, image))
            return new Destination.NextLeader();
        String name = nameOf(records.partition().groupId());
        return switch (name) {
            case "" -> new Destination.None();
            case AutomaticLetterTopic.SELECTOR -> automatic(records, image);
            default -> named(name, records, image);
        };
    }

    private Destination automatic(GivenUp records, ClusterImage image) {
        if (hasAuthorizer() && image.smallestRevision() < NodeRevision.WITH_DEAD_LETTER_RIGHTS)
            return new Destination.Unusable(
                    "Nodes of an earlier release would show the letters to users who may not"
                            + " read their source. Upgrade all nodes, and unregister those that are gone.");
        TopicImage source = sourceOf(records, image);
        String name = AutomaticLetterTopic.of(source.name(), records.partition().groupId()).name();
        TopicImage topic = image.topics().topic(name);
        if (topic != null)
            return in(topic, records);
        // A letter may become the only copy of its record, so it gets as many replicas.
        PartitionImage partition = source.partitions().get(records.partition().partition());
        return missing(name, 1, partition.awaitsReplicas() ? TopicCreator.DEFAULT
                : (short) (partition.replicas().size() - partition.addingReplicas().size()), source);
    }

    private boolean hasAuthorizer() {
        return !images.settings().broker().file().get(SecurityKeys.AUTHORIZER_CLASS_NAME).isEmpty();
    }

    private Destination named(String name, GivenUp records, ClusterImage image) {
        DynamicBrokerConfig broker = images.settings().broker();
        String prefix = broker.currentValue(ShareKeys.ERRORS_DEADLETTERQUEUE_TOPIC_NAME_PREFIX);
        if (!name.startsWith(prefix))
            return new Destination.Unusable(
                    ("The name of %s does not start with %s. Choose another topic, or change"
                            + " errors.deadletterqueue.topic.name.prefix of the brokers.")
                            .formatted(name, prefix));
        TopicImage topic = image.topics().topic(name);
        if (topic != null)
            return in(topic, records);
        return broker.currentValue(ShareKeys.ERRORS_DEADLETTERQUEUE_AUTO_CREATE_TOPICS_ENABLE)
                ? missing(name, TopicCreator.DEFAULT, TopicCreator.DEFAULT, sourceOf(records, image))
                : new Destination.Unusable(("The topic %s does not exist. Create it with %s, or set"
                        + " errors.deadletterqueue.auto.create.topics.enable=true for the brokers.")
                        .formatted(name, OPEN));
    }

    private static TopicImage sourceOf(GivenUp records, ClusterImage image) {
        return Objects.requireNonNull(image.topics().topic(records.partition().topicId()));
    }

    private Destination missing(String name, int partitions, short replicas, TopicImage source) {
        // A producer may have compressed at a higher level than letters are.
        long largestLetter = 2L * images.settings().of(source.name()).get(TopicKeys.MAX_MESSAGE_BYTES)
                + HEADERS_BYTES;
        Map<String, String> configs = new HashMap<>(AutomaticLetterTopic.CONFIGS);
        configs.put(TopicKeys.MAX_MESSAGE_BYTES.name(), Integer
                .toString(Math.clamp(largestLetter, AutomaticLetterTopic.MAX_MESSAGE_BYTES,
                        Integer.MAX_VALUE)));
        return new Destination.Missing(TopicCreator.topic(name, partitions, replicas, configs));
    }

    private boolean isLedHere(GivenUp records, ClusterImage image) {
        PartitionImage source = image.topics().partition(records.partition().topicId(),
                records.partition().partition());
        return source != null && source.leader() == images.brokerId()
                && source.leaderEpoch() == records.leaderEpoch();
    }

    private Destination in(TopicImage topic, GivenUp records) {
        TopicConfig config = images.settings().of(topic.name());
        if (!config.get(TopicKeys.ERRORS_DEADLETTERQUEUE_GROUP_ENABLE))
            return new Destination.Unusable(
                    "The topic %s is not enabled as a dead-letter topic. Set its config %s."
                            .formatted(topic.name(), OPEN));
        int partition = records.partition().partition() % topic.partitions().size();
        return new Destination.Found(new TopicIdPartition(topic.id(), partition, topic.name()),
                config.get(TopicKeys.MAX_MESSAGE_BYTES), groups.get(records.partition().groupId(),
                        ShareKeys.ERRORS_DEADLETTERQUEUE_COPY_RECORD_ENABLE));
    }
}
