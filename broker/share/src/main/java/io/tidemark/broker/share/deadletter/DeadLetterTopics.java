package io.tidemark.broker.share.deadletter;

import io.tidemark.broker.coordinator.config.GroupConfigValues;
import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.broker.share.DeadLetters.GivenUp;
import io.tidemark.broker.share.ShareKeys;
import io.tidemark.common.config.DynamicBrokerConfig;
import io.tidemark.common.config.TopicConfig;
import io.tidemark.common.config.key.TopicKeys;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import org.apache.kafka.common.TopicIdPartition;

/** Finds the dead-letter topics of groups in the newest metadata. */
final class DeadLetterTopics {
    /** The feature that determines what share groups can do. */
    static final String SHARE_VERSION = "share.version";

    /** The level of {@link #SHARE_VERSION} from which there are dead-letter topics. */
    static final int WITH_DEAD_LETTERS = 2;

    private static final String OPEN = "errors.deadletterqueue.group.enable=true";

    private final MetadataCache images;
    private final GroupConfigValues groups;

    DeadLetterTopics(MetadataCache images) {
        this.images = images;
        groups = new GroupConfigValues(images);
    }

    /** Returns whether a group has a dead-letter topic, whatever its state. Safe on any thread. */
    boolean hasTopic(String groupId) {
        return areSupported(images.get()) && !nameOf(groupId).isEmpty();
    }

    private static boolean areSupported(ClusterImage image) {
        return image.features().level(SHARE_VERSION) >= WITH_DEAD_LETTERS;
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
        String groupId = records.partition().groupId();
        if (!hasTopic(groupId))
            return new Destination.None();
        String name = nameOf(groupId);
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
                ? new Destination.Missing(name)
                : new Destination.Unusable(("The topic %s does not exist. Create it with %s, or set"
                        + " errors.deadletterqueue.auto.create.topics.enable=true for the brokers.")
                        .formatted(name, OPEN));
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
