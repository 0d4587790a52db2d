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
import io.tidemark.common.metadata.image.ConfigResource;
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

        /** Returns a negative number if its records do not expire. */
        long retentionMs() {
            return config(TopicKeys.CLEANUP_POLICY).contains("delete")
                    && TopicKeys.RETENTION_MS
                            .parse(config(TopicKeys.RETENTION_MS)) instanceof Parsed.Good<Long> parsed
                                    ? parsed.value() : -1;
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
            RestoreTarget target = target(each, arguments, image)
                    .setState(state(point, each, partitions).setRestoredAlone(arguments.hasTopic())).build();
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

    private static RestoreTarget.Builder target(SavedTopic saved, RestoreArguments arguments,
            ClusterImage image)
            throws IOException {
        RestoreTarget.Builder target = RestoreTarget.newBuilder()
                .setName(nameHere(arguments, saved.getName()))
                .setPartitionCount(saved.getPartitionCount())
                .setReplicationFactor(arguments.getReplicationFactor() > 0 ? arguments.getReplicationFactor()
                        : Math.min(saved.getReplicationFactor(), image.brokers().all().size()))
                .putAllConfigs(saved.getConfigsMap());
        DROPPED_CONFIGS.forEach(target::removeConfigs);
        TopicImage begun = image.topics().topic(target.getName());
        if (begun != null)
            target.setReplicationFactor(begun.partitions().get(0).replicas().size()
                    - begun.partitions().get(0).addingReplicas().size())
                    .putAllConfigs(image.configs().of(ConfigResource.topic(begun.name())).values());
        if (begun == null || image.mirrors().isBeingRestored(begun.id()))
            target.putAllConfigs(arguments.getConfigsMap());
        return arguments.hasTopic() ? target
                : target.setMirrored(MirroredTopicChanged.parseFrom(saved.getMirrored()));
    }

    private static MirroredTopicChanged.Builder state(RestorePoint point, SavedTopic saved,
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
        return state;
    }

    List<PlannedTopic> unfinished() {
        return topics.stream().filter(each -> !each.wasFinished()).toList();
    }

    /** A restore of the cluster adds the settings before its topics; an operator may have removed some since. */
    boolean hasRestoredSettings(ClusterImage image) {
        return topics.stream().filter(PlannedTopic::wasFinished)
                .map(each -> Objects.requireNonNull(image.topics().topic(each.target().getName())))
                .anyMatch(
                        each -> !Objects.requireNonNull(image.mirrors().topic(each.id())).getRestoredAlone());
    }

    /** Returns a sentence for each option that comes too late for the topics of an earlier run. */
    List<String> ignoredOptions(RestoreArguments arguments) {
        List<String> ignored = new ArrayList<>();
        List<PlannedTopic> configured = topics.stream()
                .filter(each -> !each.target().getConfigsMap().entrySet()
                        .containsAll(arguments.getConfigsMap().entrySet()))
                .toList();
        if (!configured.isEmpty())
            ignored.add("--config has no effect on " + namesOf(configured)
                    + ", which an earlier run has finished: "
                    + "use 'tidemark configs set'. To get expired records back, delete the topic and restore it again.");
        List<PlannedTopic> placed = topics.stream()
                .filter(each -> each.target().getReplicationFactor() != arguments.getReplicationFactor())
                .toList();
        if (arguments.getReplicationFactor() > 0 && !placed.isEmpty())
            ignored.add("--replication-factor has no effect on " + namesOf(placed)
                    + ", which an earlier run has created: reassign the partitions.");
        return ignored;
    }

    static String namesOf(List<PlannedTopic> topics) {
        List<String> names = topics.stream().map(each -> each.target().getName()).toList();
        return String.join(", ", names.subList(0, Math.min(names.size(), MAX_NAMED_TOPICS)))
                + (names.size() > MAX_NAMED_TOPICS ? " and other topics" : "");
    }
}
