package io.tidemark.broker.backup.restore;

import io.tidemark.broker.backup.job.BrokerSteps;
import io.tidemark.broker.backup.store.BlockReader;
import io.tidemark.broker.backup.store.PointName;
import io.tidemark.broker.backup.store.RestorePoint;
import io.tidemark.broker.backup.store.SavedRange;
import io.tidemark.broker.backup.store.SavedTopic;
import io.tidemark.common.config.TopicConfig;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.DynamicConfigKeys;
import io.tidemark.common.config.key.Parsed;
import io.tidemark.common.config.key.TopicKeys;
import io.tidemark.common.id.Era;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.KnownFeatures;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.MirroredTopicChanged;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.mirror.RestoreTarget;
import io.tidemark.common.status.RestoreArguments;
import io.tidemark.common.status.RestoredTopicSummary;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;

/**
 * The topics that a restore creates in this cluster. Making the plan changes nothing, and refuses a restore that would
 * touch a topic which it has not created itself.
 */
record RestorePlan(RestorePoint point, List<PlannedTopic> topics) {
    /** These name the brokers of the former cluster. */
    private static final Set<String> DROPPED_CONFIGS = Set.of(
            TopicKeys.LEADER_REPLICATION_THROTTLED_REPLICAS.name(),
            TopicKeys.FOLLOWER_REPLICATION_THROTTLED_REPLICAS.name());

    /** It warns if the point's age is more than this part of a topic's retention time. */
    private static final int EXPIRED_ONE_IN = 10;
    /** Beyond this part, it refuses. */
    private static final int MOSTLY_EXPIRED_ONE_IN = 2;
    private static final int MAX_NAMED_TOPICS = 10;

    /** @param defaults those of its former brokers */
    record PlannedTopic(RestoreTarget target, Map<String, String> defaults, long bytes, boolean wasFinished) {
        /** Turns the former defaults into configs of the topic where this cluster has others. */
        RestoreTarget withDefaults(TopicConfig here) {
            RestoreTarget.Builder completed = target.toBuilder();
            defaults.forEach((name, value) -> {
                if (!target.containsConfigs(name) && DynamicConfigKeys.TOPIC.find(name)
                        .filter(key -> !text(here, key).equals(value)).isPresent())
                    completed.putConfigs(name, value);
            });
            return completed.build();
        }

        private static <T> String text(TopicConfig config, ConfigKey<T> key) {
            return key.print(config.get(key));
        }

        private String config(ConfigKey<?> key) {
            return target.getConfigsOrDefault(key.name(), defaults.getOrDefault(key.name(), "")).strip();
        }

        private boolean losesRecordsAfter(long ageMs, int oneIn) {
            return bytes > 0 && config(TopicKeys.CLEANUP_POLICY).contains("delete")
                    && TopicKeys.RETENTION_MS
                            .parse(config(TopicKeys.RETENTION_MS)) instanceof Parsed.Good<Long> retentionMs
                    && retentionMs.value() >= 0 && ageMs > retentionMs.value() / oneIn;
        }

        RestoredTopicSummary summary() {
            return RestoredTopicSummary.newBuilder().setTopic(target.getName())
                    .setPartitionCount(target.getPartitionCount())
                    .setReplicationFactor(target.getReplicationFactor()).setBytes(bytes)
                    .setWasFinished(wasFinished).build();
        }
    }

    static RestorePlan of(BlockReader blocks, RestorePoint point, RestoreArguments arguments,
            ClusterImage image) throws IOException {
        int brokers = BrokerSteps.unfencedBrokers(image).size();
        checkArguments(arguments, brokers);
        List<SavedTopic> saved = blocks.topicsOf(point).stream()
                .filter(each -> !arguments.hasTopic() || each.getName().equals(arguments.getTopic()))
                .sorted(Comparator.comparing(SavedTopic::getName)).toList();
        if (arguments.hasTopic() && saved.isEmpty())
            throw new IOException("The restore point " + PointName.of(point) + " has no topic "
                    + arguments.getTopic() + ": check the name, or choose another point.");
        if (!arguments.hasTopic())
            requireEmpty(image, point);
        Map<Uuid, List<SavedRange>> ranges = SavedRange.ofTopics(blocks, point, saved);
        List<PlannedTopic> topics = new ArrayList<>();
        for (SavedTopic each : saved) {
            List<SavedRange> partitions = Objects.requireNonNull(ranges.get(Uuid.fromString(each.getId())));
            RestoreTarget target = target(each, arguments, image.brokers().all().size())
                    .setState(state(point, each, partitions)).build();
            topics.add(new PlannedTopic(target, each.getDefaultsMap(),
                    partitions.stream().mapToLong(SavedRange::bytes).sum(), wasFinished(target, image)));
        }
        return new RestorePlan(point, topics);
    }

    static String nameHere(RestoreArguments arguments, String savedName) {
        return arguments.hasNewName() ? arguments.getNewName() : savedName;
    }

    private static void checkArguments(RestoreArguments arguments, int brokers) throws IOException {
        if (arguments.hasNewName() && (!arguments.hasTopic() || !Topic.isValid(arguments.getNewName())
                || Topic.isInternal(arguments.getNewName())))
            throw new IOException(
                    "--as needs --topic, and a name of up to 249 ASCII letters, digits, dots, underscores and hyphens that is not internal.");
        if (arguments.getReplicationFactor() < 0 || arguments.getReplicationFactor() > brokers)
            throw new IOException("The replication factor must be from 1 to " + brokers
                    + ", the number of running brokers.");
        for (Map.Entry<String, String> each : arguments.getConfigsMap().entrySet()) {
            ConfigKey<?> key = DynamicConfigKeys.TOPIC.find(each.getKey())
                    .orElseThrow(
                            () -> new IOException(DynamicConfigKeys.TOPIC.unknownKeyMessage(each.getKey())));
            Optional<String> problem = DynamicConfigKeys.problem(each.getKey(), key, each.getValue());
            if (problem.isPresent())
                throw new IOException(problem.get());
        }
    }

    private static void requireEmpty(ClusterImage image, RestorePoint point) throws IOException {
        if (point.getMetadataVersion() > image.features().level(KnownFeatures.METADATA_VERSION))
            throw new IOException("The restore point needs level " + point.getMetadataVersion()
                    + " of metadata.version: upgrade this cluster.");
        for (TopicImage each : image.topics().all()) {
            MirroredTopicChanged state = image.mirrors().topic(each.id());
            if (!Topic.isInternal(each.name())
                    && (state == null || !state.getRestorePoint().equals(PointName.of(point).toString())))
                throw conflict(each, image,
                        "A whole cluster is restored only into an empty one; restore single topics with --topic.");
        }
    }

    private static boolean wasFinished(RestoreTarget target, ClusterImage image) throws IOException {
        TopicImage existing = image.topics().topic(target.getName());
        if (existing == null)
            return false;
        MirroredTopicChanged state = image.mirrors().topic(existing.id());
        if (state == null || !state.getRestorePoint().equals(target.getState().getRestorePoint())
                || !state.getRestoredTopicId().equals(target.getState().getRestoredTopicId()))
            throw conflict(existing, image, "Choose another name with --as, or delete it first.");
        return !image.mirrors().isBeingRestored(existing.id());
    }

    private static IOException conflict(TopicImage existing, ClusterImage image, String remedy) {
        MirroredTopicChanged state = image.mirrors().topic(existing.id());
        return new IOException(state != null && image.mirrors().isBeingRestored(existing.id())
                ? "The topic " + existing.name() + " is partly restored. Continue with --point "
                        + state.getRestorePoint() + ", or delete it."
                : "The topic " + existing.name() + " exists. " + remedy);
    }

    private static RestoreTarget.Builder target(SavedTopic saved, RestoreArguments arguments, int brokers)
            throws IOException {
        RestoreTarget.Builder target = RestoreTarget.newBuilder()
                .setName(nameHere(arguments, saved.getName()))
                .setPartitionCount(saved.getPartitionCount())
                .setReplicationFactor(arguments.getReplicationFactor() > 0 ? arguments.getReplicationFactor()
                        : Math.min(saved.getReplicationFactor(), brokers))
                .putAllConfigs(saved.getConfigsMap());
        DROPPED_CONFIGS.forEach(target::removeConfigs);
        target.putAllConfigs(arguments.getConfigsMap());
        return arguments.hasTopic() ? target
                : target.setMirrored(MirroredTopicChanged.parseFrom(saved.getMirrored()));
    }

    private static MirroredTopicChanged state(RestorePoint point, SavedTopic saved,
            List<SavedRange> partitions) {
        MirroredTopicChanged.Builder state = MirroredTopicChanged.newBuilder()
                .setRestorePoint(PointName.of(point).toString())
                .setRestoredTopicId(UuidValues.of(Uuid.fromString(saved.getId())));
        for (int number = 0; number < partitions.size(); number++) {
            SavedRange range = partitions.get(number);
            state.setEra(Math.max(state.getEra(), Era.of(range.leaderEpoch()) + 1));
            if (range.startOffset() > 0)
                state.addBoundsBuilder().setPartition(number).setBaseOffset(range.baseOffset())
                        .setLogStartOffset(range.startOffset());
        }
        return state.build();
    }

    List<PlannedTopic> unfinished() {
        return topics.stream().filter(each -> !each.wasFinished()).toList();
    }

    /** Records keep their timestamps, so retention counts the time since the point too. */
    Optional<String> retentionWarning(long nowMs) {
        List<String> names = unfinished().stream()
                .filter(each -> each.losesRecordsAfter(nowMs - point.getTimeMs(), EXPIRED_ONE_IN))
                .map(each -> each.target().getName()).toList();
        return names.isEmpty() ? Optional.empty() : Optional.of("Retention will delete the records of "
                + abbreviate(names)
                + " that have expired since the point. To keep them, restore with --config retention.ms=-1.");
    }

    /** Throws if retention would undo most of the restore of a topic. One that has begun may continue. */
    void requireRetained(long nowMs, ClusterImage image) throws IOException {
        List<String> names = topics.stream()
                .filter(each -> each.losesRecordsAfter(nowMs - point.getTimeMs(), MOSTLY_EXPIRED_ONE_IN))
                .map(each -> each.target().getName()).filter(name -> image.topics().topic(name) == null)
                .toList();
        if (!names.isEmpty())
            throw new IOException("The restore point " + PointName.of(point)
                    + " is older than half the retention time of " + abbreviate(names)
                    + ", so most or all of these records may be deleted right after the restore. "
                    + "Keep them with --config retention.ms=-1, or accept that with --allow-expiry.");
    }

    private static String abbreviate(List<String> names) {
        return String.join(", ", names.subList(0, Math.min(names.size(), MAX_NAMED_TOPICS)))
                + (names.size() > MAX_NAMED_TOPICS ? " and other topics" : "");
    }
}
