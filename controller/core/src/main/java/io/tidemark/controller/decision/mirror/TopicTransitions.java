package io.tidemark.controller.decision.mirror;

import static io.tidemark.controller.decision.mirror.MirrorBatch.invalid;

import io.tidemark.common.config.InternalTopics;
import io.tidemark.common.config.key.TopicKeys;
import io.tidemark.common.id.Era;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ConfigResource;
import io.tidemark.common.metadata.image.PartitionChangeBuilder;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.common.metadata.record.ConfigChanged;
import io.tidemark.common.metadata.record.ConfigEntry;
import io.tidemark.common.metadata.record.ConfigResourceType;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.MirrorBounds;
import io.tidemark.common.metadata.record.MirroredTopicChanged;
import io.tidemark.common.metadata.record.MovedTopicChanged;
import io.tidemark.common.metadata.record.ProducerIdsAllocated;
import io.tidemark.common.metadata.record.TopicDeleted;
import io.tidemark.common.metadata.record.UuidValue;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.common.mirror.CopyAdjustment;
import io.tidemark.common.mirror.CopyAdjustments;
import io.tidemark.common.mirror.MirrorRecopy;
import io.tidemark.controller.decision.Refusal;
import io.tidemark.controller.decision.config.DeletionProtection;
import io.tidemark.controller.decision.config.LostSchemaIds;
import io.tidemark.controller.decision.config.SchedulerRules;
import io.tidemark.controller.decision.config.TopicConfigs;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Changes the states of a mirror's topics. Each partition that a change concerns gets a new leader epoch in the same
 * batch, so that a leader has one state for its whole epoch. Not thread-safe.
 */
record TopicTransitions(MirrorBatch batch, String mirror) {
    /** Returns the records that store a state, and that skip the producer ids of earlier eras. */
    static List<MetadataRecord> records(ClusterImage image, MirroredTopicChanged state) {
        MetadataRecord changed = MetadataRecord.newBuilder().setMirroredTopicChanged(state).build();
        long first = Era.firstProducerId(state.getEra());
        return image.producerIds().nextProducerId() >= first ? List.of(changed)
                : List.of(changed, MetadataRecord.newBuilder().setProducerIdsAllocated(
                        ProducerIdsAllocated.newBuilder().setBrokerId(-1).setNextProducerId(first)).build());
    }

    /** Makes topics read-only copies. After a refusal the batch must be discarded. */
    Optional<Refusal> reverse(List<MirroredTopicChanged> topics, TopicConfigs configs) {
        return untilRefused(topics, each -> reverseTopic(each, configs));
    }

    private Optional<Refusal> reverseTopic(MirroredTopicChanged wanted, TopicConfigs configs) {
        TopicImage topic = topic(wanted.getTopicId());
        if (topic == null)
            return missing(wanted.getTopicId());
        MirroredTopicChanged was = batch.image().mirrors().topic(topic.id());
        if (was != null && !was.getPromoted())
            return was.getMirror().equals(mirror) && was.getSourceTopicId().equals(wanted.getSourceTopicId())
                    ? Optional.empty()
                    : invalid("The mirror " + was.getMirror() + " already copies " + topic.name()
                            + ": promote it first.");
        if (InternalTopics.isInternal(topic.name()) || configs.of(topic).get(TopicKeys.REMOTE_STORAGE_ENABLE))
            return invalid("The topic " + topic.name()
                    + " is internal or has remote storage, and cannot become a copy: leave it out.");
        int era = wanted.getEra();
        for (PartitionImage each : topic.partitions())
            era = Math.max(era, Era.of(each.leaderEpoch()) + 1);
        return change(topic,
                MirroredTopicChanged.newBuilder().setTopicId(wanted.getTopicId()).setMirror(mirror)
                        .setSourceTopicId(wanted.getSourceTopicId()).setEra(era)
                        .setTombstoneHorizonMs(was == null ? 0 : was.getTombstoneHorizonMs()).build(),
                _ -> true);
    }

    /** Makes topics writable. After a refusal the batch must be discarded. */
    Optional<Refusal> promote(List<UuidValue> topicIds, boolean isFailover) {
        return untilRefused(topicIds, each -> promoteTopic(each, isFailover));
    }

    private Optional<Refusal> promoteTopic(UuidValue id, boolean isFailover) {
        TopicImage topic = topic(id);
        MirroredTopicChanged state = ownState(id);
        if (topic == null || state == null)
            return missing(id);
        if (state.getPromoted())
            return Optional.empty();
        if (state.getBoundsList().stream().anyMatch(MirrorBounds::hasTruncationOffset))
            return invalid("The topic " + topic.name()
                    + " is being truncated: try again when its replicas in sync have done that.");
        return pauseSchedules(topic)
                .or(() -> batch.add(isFailover ? LostSchemaIds.skip(batch.image(), topic.name()) : List.of()))
                .or(() -> change(topic, state.toBuilder().setPromoted(true).build(), _ -> true));
    }

    /** A copy may lack the source's last cancellations, and the claims of deliveries that its targets have. */
    private Optional<Refusal> pauseSchedules(TopicImage topic) {
        if (!SchedulerRules
                .hasSchedules(batch.image().configs().of(ConfigResource.topic(topic.name())).values()))
            return Optional.empty();
        return batch.add(List.of(MetadataRecord.newBuilder().setConfigChanged(ConfigChanged.newBuilder()
                .setType(ConfigResourceType.TOPIC).setName(topic.name())
                .addEntries(
                        ConfigEntry.newBuilder().setKey(TopicKeys.SCHEDULER_PAUSE.name()).setValue("true")))
                .build()));
    }

    /** Deletes copies and forgets moved topics, so that they are copied again. After a refusal the batch must be discarded. */
    Optional<Refusal> recopy(MirrorRecopy recopy) {
        return untilRefused(recopy.getTopicIdsList(), this::deleteCopy)
                .or(() -> untilRefused(recopy.getMovedTopicsList(), this::forget));
    }

    private Optional<Refusal> deleteCopy(UuidValue id) {
        TopicImage topic = topic(id);
        MirroredTopicChanged state = ownState(id);
        if (topic == null)
            return Optional.empty();
        if (state == null || state.getPromoted())
            return invalid("The topic " + topic.name() + " is no read-only copy of the mirror " + mirror
                    + ", and may have records that exist only here.");
        return DeletionProtection.refuseDeletion(batch.image(), topic.name())
                .or(() -> batch.add(List.of(MetadataRecord.newBuilder()
                        .setTopicDeleted(TopicDeleted.newBuilder().setTopicId(id)).build())))
                .or(() -> batch.add(LostSchemaIds.skip(batch.image(), topic.name())));
    }

    private Optional<Refusal> forget(String topic) {
        if (!batch.image().mirrors().movedTopics(mirror).contains(topic))
            return Optional.empty();
        if (batch.image().topics().topic(topic) != null)
            return invalid("The topic " + topic
                    + " was created here after its promotion: delete it first, or leave it out.");
        return batch.add(List.of(MetadataRecord.newBuilder()
                .setMovedTopicChanged(MovedTopicChanged.newBuilder().setMirror(mirror).setTopic(topic))
                .build()));
    }

    /** Returns a state in which the topic counts as compacted. */
    static MirroredTopicChanged compacted(MirroredTopicChanged state, long nowMs) {
        return state.getTombstoneHorizonMs() > 0 ? state
                : state.toBuilder().setTombstoneHorizonMs(Math.max(1, nowMs)).build();
    }

    /** Applies the adjustments that are not outdated, and reports the others. Refuses all if one is malformed. */
    Optional<Refusal> adjust(CopyAdjustments adjustments, long nowMs) {
        Map<UuidValue, List<CopyAdjustment>> byTopic = new LinkedHashMap<>();
        for (CopyAdjustment each : adjustments.getPartitionsList()) {
            MirrorBounds bounds = each.getBounds();
            if (bounds.getBaseOffset() < 0 || bounds.getLogStartOffset() < 0
                    || bounds.getTruncationOffset() < 0)
                return invalid("The bounds of a partition must not be negative.");
            TopicImage truncated = bounds.hasTruncationOffset() ? topic(each.getTopicId()) : null;
            Optional<Refusal> protection = truncated == null ? Optional.empty()
                    : DeletionProtection.refuseDeletion(batch.image(), truncated.name());
            if (protection.isPresent())
                return protection;
            byTopic.computeIfAbsent(each.getTopicId(), _ -> new ArrayList<>()).add(each);
        }
        byTopic.forEach((id, ofTopic) -> {
            TopicImage topic = topic(id);
            MirroredTopicChanged state = ownState(id);
            Optional<Refusal> refusal = topic == null || state == null || state.getPromoted() ? missing(id)
                    : adjustTopic(topic, state, ofTopic, nowMs);
            refusal.ifPresent(
                    each -> batch.report("topic", topic == null ? "" : topic.name(), each.why(), false));
        });
        return Optional.empty();
    }

    private Optional<Refusal> adjustTopic(TopicImage topic, MirroredTopicChanged was,
            List<CopyAdjustment> wanted, long nowMs) {
        MirroredTopicChanged.Builder state = was.toBuilder().clearBounds();
        Map<Integer, MirrorBounds> bounds = new TreeMap<>();
        was.getBoundsList().forEach(each -> bounds.put(each.getPartition(), each));
        BitSet bounded = new BitSet();
        for (CopyAdjustment each : wanted) {
            int number = each.getPartition();
            PartitionImage partition = batch.image().topics().partition(topic.id(), number);
            if (partition == null || partition.leaderEpoch() != each.getLeaderEpoch()) {
                batch.report("topic", topic.name(), "Partition " + number + " is not in leader epoch "
                        + each.getLeaderEpoch() + ": check its status, and try again.", false);
            } else if (each.hasBounds()) {
                bounds.put(number, each.getBounds().toBuilder().setPartition(number).build());
                bounded.set(number);
            } else if (each.getCompacted()) {
                state.setTombstoneHorizonMs(compacted(was, nowMs).getTombstoneHorizonMs());
            } else {
                state.setEra(Math.max(state.getEra(), each.getEra()));
            }
        }
        boolean concernsAll = state.getEra() > was.getEra()
                || state.getTombstoneHorizonMs() > was.getTombstoneHorizonMs();
        return !concernsAll && bounded.isEmpty() ? Optional.empty()
                : change(topic, state.addAllBounds(bounds.values()).build(),
                        each -> concernsAll || bounded.get(each));
    }

    private Optional<Refusal> change(TopicImage topic, MirroredTopicChanged state, IntPredicate isConcerned) {
        if (state.getEra() > Era.MAX)
            return invalid("The leader epochs of " + topic.name()
                    + " are exhausted: move its records to a new topic.");
        return batch.add(recordsWithNewEpochs(batch.image(), topic, state, isConcerned));
    }

    /** Returns the records that store a state, and raise the leader epochs of the partitions that it concerns. */
    static List<MetadataRecord> recordsWithNewEpochs(ClusterImage image, TopicImage topic,
            MirroredTopicChanged state, IntPredicate isConcerned) {
        List<MetadataRecord> records = new ArrayList<>(records(image, state));
        IntStream.range(0, topic.partitions().size()).filter(isConcerned)
                .forEach(number -> new PartitionChangeBuilder(topic.id(), number,
                        topic.partitions().get(number))
                        .newLeaderEpoch(Era.firstEpoch(state.getEra())).toRecord().ifPresent(records::add));
        return records;
    }

    private @Nullable TopicImage topic(UuidValue id) {
        return batch.image().topics().topic(UuidValues.toUuid(id));
    }

    private @Nullable MirroredTopicChanged ownState(UuidValue id) {
        MirroredTopicChanged state = batch.image().mirrors().topic(UuidValues.toUuid(id));
        return state != null && state.getMirror().equals(mirror) ? state : null;
    }

    private Optional<Refusal> missing(UuidValue id) {
        return Optional.of(new Refusal(Errors.UNKNOWN_TOPIC_ID, "The topic with id " + UuidValues.toUuid(id)
                + " was deleted, or is not copied by the mirror " + mirror
                + ": check its status, and try again."));
    }

    static <T> Optional<Refusal> untilRefused(List<T> items, Function<T, Optional<Refusal>> change) {
        for (T each : items) {
            Optional<Refusal> refusal = change.apply(each);
            if (refusal.isPresent())
                return refusal;
        }
        return Optional.empty();
    }
}
