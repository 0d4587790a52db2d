package io.tidemark.broker.backup.restore;

import io.tidemark.broker.backup.job.BrokerSteps;
import io.tidemark.broker.backup.job.LogLimit;
import io.tidemark.broker.backup.store.BlockReader;
import io.tidemark.broker.backup.store.PointName;
import io.tidemark.broker.backup.store.RestorePoint;
import io.tidemark.broker.backup.store.SavedRange;
import io.tidemark.broker.backup.store.SavedTopic;
import io.tidemark.common.config.InternalTopics;
import io.tidemark.common.config.key.ConfigKey;
import io.tidemark.common.config.key.DynamicConfigKeys;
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
import io.tidemark.replication.objectstore.DamagedObjectException;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;

/**
 * The topics that a restore creates in this cluster. Making the plan changes nothing, and refuses a restore that would
 * touch a topic which it has not created itself.
 *
 * @param limits for the partitions that do not get all of their saved logs
 * @param lossCause why partitions are lost; empty if none is
 */
record RestorePlan(RestorePoint point, List<PlannedTopic> topics, List<LogLimit> limits, String lossCause) {
    /** These name the brokers of the former cluster. */
    private static final Set<String> DROPPED_CONFIGS = Set.of(
            TopicKeys.LEADER_REPLICATION_THROTTLED_REPLICAS.name(),
            TopicKeys.FOLLOWER_REPLICATION_THROTTLED_REPLICAS.name());

    private static final int MAX_NAMED_TOPICS = 10;

    static RestorePlan of(BlockReader blocks, RestorePoint point, RestoreArguments arguments,
            ClusterImage image) throws IOException {
        checkArguments(arguments, BrokerSteps.unfencedBrokers(image).size());
        TopicChoice choice = new TopicChoice(arguments);
        List<SavedTopic> saved = choice.among(topicsOf(blocks, point), point);
        if (choice.isCluster())
            requireEmpty(image, point);
        SavedRanges ranges = new SavedRanges(blocks, point);
        long digest = digestOf(saved);
        List<PlannedTopic> topics = new ArrayList<>();
        for (SavedTopic each : saved) {
            List<SavedRange> partitions = ranges.of(each, arguments.getSkipDamaged());
            MirroredTopicChanged.Builder state = state(point, each, partitions)
                    .setRestoredAlone(!choice.isCluster());
            if (arguments.hasUntilMs())
                state.setRestoredUntilMs(arguments.getUntilMs()).setRestoredTopicsDigest(digest);
            RestoreTarget target = target(each, choice, arguments, image).setState(state).build();
            topics.add(
                    new PlannedTopic(target, each.getName(), each.getDefaultsMap(), partitions,
                            wasFinished(target, image)));
        }
        return new RestorePlan(point, topics, topics.stream().flatMap(RestorePlan::lostLogs).toList(),
                ranges.cause());
    }

    /** Topic ids are random, so their sum tells two sets apart. */
    private static long digestOf(List<SavedTopic> topics) {
        return topics.stream().mapToLong(each -> Uuid.fromString(each.getId()).getLeastSignificantBits())
                .sum();
    }

    private static List<SavedTopic> topicsOf(BlockReader blocks, RestorePoint point) throws IOException {
        try {
            return blocks.topicsOf(point);
        } catch (DamagedObjectException e) {
            throw new DamagedObjectException(e.getMessage() + " It lists the topics of the restore point "
                    + PointName.of(point) + ", so --skip-damaged cannot help: choose another point.");
        }
    }

    private static Stream<LogLimit> lostLogs(PlannedTopic topic) {
        return IntStream.range(0, topic.partitions().size())
                .filter(number -> topic.partitions().get(number).equals(SavedRanges.LOST))
                .mapToObj(number -> LogLimit.newBuilder().setTopicId(topic.savedId().toString())
                        .setPartition(number).setLost(true).build());
    }

    /** For a restore of one topic. */
    static String nameHere(RestoreArguments arguments, String savedName) {
        return arguments.hasNewName() ? arguments.getNewName() : savedName;
    }

    private static void checkArguments(RestoreArguments arguments, int brokers) throws IOException {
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
            if (!InternalTopics.isInternal(each.name())
                    && (state == null || !state.getRestorePoint().equals(PointName.of(point).toString())))
                throw conflict(each, image,
                        "A whole cluster is restored only into an empty one; restore single topics with --topic or --topics.");
        }
    }

    private static boolean wasFinished(RestoreTarget target, ClusterImage image) throws IOException {
        TopicImage existing = image.topics().topic(target.getName());
        if (existing == null)
            return false;
        MirroredTopicChanged state = image.mirrors().topic(existing.id());
        if (state == null || !state.getRestorePoint().equals(target.getState().getRestorePoint())
                || !state.getRestoredTopicId().equals(target.getState().getRestoredTopicId())
                || state.getRestoredUntilMs() != target.getState().getRestoredUntilMs())
            throw conflict(existing, image, "Choose another name with --as, or delete it first.");
        if (state.getRestoredTopicsDigest() != target.getState().getRestoredTopicsDigest())
            throw new IOException("The topic " + existing.name()
                    + " comes from a restore of another set of topics up to that time, so transactions could be split. "
                    + "Repeat that restore with its --topic or --topics, choose another name with --as, or delete the topic.");
        return !image.mirrors().isBeingRestored(existing.id());
    }

    private static IOException conflict(TopicImage existing, ClusterImage image, String remedy) {
        MirroredTopicChanged state = image.mirrors().topic(existing.id());
        return new IOException(state != null && image.mirrors().isBeingRestored(existing.id())
                ? "The topic " + existing.name() + " is partly restored. Continue with --point "
                        + state.getRestorePoint()
                        + (state.hasRestoredUntilMs()
                                ? " --until " + Instant.ofEpochMilli(state.getRestoredUntilMs()) : "")
                        + ", or delete it."
                : "The topic " + existing.name() + " exists. " + remedy);
    }

    private static RestoreTarget.Builder target(SavedTopic saved, TopicChoice choice,
            RestoreArguments arguments,
            ClusterImage image)
            throws IOException {
        RestoreTarget.Builder target = RestoreTarget.newBuilder()
                .setName(choice.nameHere(saved.getName()))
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
        return !choice.isCluster() ? target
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

    /** Returns the time whose state the topics get. */
    long timeMs() {
        return topics.stream().map(each -> each.target().getState())
                .filter(MirroredTopicChanged::hasRestoredUntilMs)
                .map(MirroredTopicChanged::getRestoredUntilMs)
                .findFirst().orElse(point.getTimeMs());
    }

    RestorePlan without(List<PlannedTopic> some) {
        Set<String> names = some.stream().map(PlannedTopic::name).collect(Collectors.toSet());
        return new RestorePlan(point, topics.stream().filter(each -> !names.contains(each.name())).toList(),
                limits, lossCause);
    }

    /** Returns a plan in which some topics keep their records for ever. */
    RestorePlan keeping(List<PlannedTopic> some) {
        Set<String> names = some.stream().map(PlannedTopic::name).collect(Collectors.toSet());
        return new RestorePlan(point,
                topics.stream().map(each -> names.contains(each.name()) ? each.withoutExpiry() : each)
                        .toList(),
                limits, lossCause);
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
        return listOf(topics.stream().map(PlannedTopic::name).toList());
    }

    static String listOf(List<String> names) {
        return String.join(", ", names.subList(0, Math.min(names.size(), MAX_NAMED_TOPICS)))
                + (names.size() > MAX_NAMED_TOPICS ? " and other topics" : "");
    }
}
