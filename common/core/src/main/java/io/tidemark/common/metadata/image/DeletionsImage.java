package io.tidemark.common.metadata.image;

import io.tidemark.common.metadata.record.KeptReplicasSuspected;
import io.tidemark.common.metadata.record.MarkerKept;
import io.tidemark.common.metadata.record.PastDeletion;
import io.tidemark.common.metadata.record.TopicHistory;
import io.tidemark.common.metadata.record.TopicPurged;
import io.tidemark.common.metadata.record.TopicUndeleted;
import io.tidemark.common.metadata.record.UuidValue;
import io.tidemark.common.metadata.record.UuidValues;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * The deleted topics that are kept, and what brokers and coordinators need to catch up with deletions that they missed.
 *
 * @param keptById the topics that can be undeleted
 * @param histories the deletions of these topics, and of those that were undeleted, without their markers
 * @param markedById the same deletions with their markers
 * @param idsByFormerName an index of the histories; no set is empty
 * @param purged the histories of the last topics that were purged: the evidence for deleting their logs
 * @param keptByTime an index of the kept topics, by their deletions
 * @param purgedByTime an index of the purged topics, by their purges
 * @param keptPartitions the number of partitions of all kept topics
 * @param markers the number of transaction markers in all histories
 */
public record DeletionsImage(TreePMap<Uuid, KeptTopic> keptById, TreePMap<Uuid, TopicHistory> histories,
        TreePMap<Uuid, List<MarkedDeletion>> markedById, TreePMap<String, TreePSet<Uuid>> idsByFormerName,
        TreePMap<Uuid, TopicHistory> purged,
        TreePSet<DatedTopic> keptByTime, TreePSet<DatedTopic> purgedByTime, int keptPartitions, int markers) {
    public static final DeletionsImage EMPTY = new DeletionsImage(TreePMap.empty(), TreePMap.empty(),
            TreePMap.empty(), TreePMap.empty(), TreePMap.empty(), TreePSet.empty(), TreePSet.empty(), 0,
            0);

    /** Both bounds are part of the format: all nodes must forget the same entries. */
    public static final int MAX_PURGED = 5_000;
    public static final int MAX_DELETIONS_OF_A_TOPIC = 16;

    /** The most transaction markers of all histories together. */
    public static final int MAX_MARKERS = 50_000;

    public @Nullable KeptTopic kept(Uuid id) {
        return keptById.get(id);
    }

    /** All kept topics, the oldest deletion first. */
    public List<KeptTopic> kept() {
        return oldestKept().toList();
    }

    /** As {@link #kept()}, but lazy. */
    public Stream<KeptTopic> oldestKept() {
        return keptByTime.stream().map(topic -> Objects.requireNonNull(kept(topic.id())));
    }

    public boolean isKept(Uuid id) {
        return keptById.containsKey(id);
    }

    public boolean isPurged(Uuid id) {
        return purged.containsKey(id);
    }

    /** The history of a topic that is kept, undeleted or purged; null for any other. */
    public @Nullable TopicHistory history(Uuid id) {
        TopicHistory history = histories.get(id);
        return history == null ? purged.get(id) : history;
    }

    /** The deletions of a topic without their markers, the oldest first. */
    public List<PastDeletion> of(Uuid id) {
        TopicHistory history = history(id);
        return history == null ? List.of() : history.getDeletionsList();
    }

    /** The deletions of a kept or undeleted topic with their markers, the oldest first. */
    public List<MarkedDeletion> marked(Uuid id) {
        return markedById.getOrDefault(id, List.of());
    }

    /** The history of a kept or undeleted topic as a snapshot stores it; an empty one for any other. */
    public TopicHistory storedHistory(Uuid id) {
        return histories.getOrDefault(id, TopicHistory.getDefaultInstance()).toBuilder().clearDeletions()
                .addAllDeletions(marked(id).stream().map(MarkedDeletion::toStored).toList()).build();
    }

    /** The kept and the undeleted topics that were deleted under a name. */
    public Set<Uuid> formerlyNamed(String name) {
        return idsByFormerName.getOrDefault(name, TreePSet.empty());
    }

    public boolean hasRoomForMarkers() {
        return markers < MAX_MARKERS;
    }

    private static int markersIn(List<MarkedDeletion> deletions) {
        return deletions.stream().mapToInt(each -> each.markers().size()).sum();
    }

    DeletionsImage keep(KeptTopic topic) {
        TopicHistory.Builder history = storedHistory(topic.id()).toBuilder()
                .setTopicId(UuidValues.of(topic.id()))
                .addDeletions(PastDeletion.newBuilder().setName(topic.name()).setAtMs(topic.deletedAtMs())
                        .setPartitions(topic.topic().partitions().size())
                        .setLeaderEpoch(topic.leaderEpoch()));
        if (history.getDeletionsCount() > MAX_DELETIONS_OF_A_TOPIC)
            history.removeDeletions(0);
        return withKept(keptById.plus(topic.id(), topic), keptByTime.plus(DatedTopic.of(topic)),
                keptPartitions + topic.topic().partitions().size()).with(history.build());
    }

    KeptTopic requireKept(UuidValue id) {
        KeptTopic topic = kept(UuidValues.toUuid(id));
        if (topic == null)
            throw new ContradictingRecord("topic " + UuidValues.toUuid(id) + " is not among the kept ones");
        return topic;
    }

    private Uuid requireHistory(UuidValue value) {
        Uuid id = UuidValues.toUuid(value);
        if (!histories.containsKey(id))
            throw new ContradictingRecord("topic " + id + " is neither kept nor undeleted");
        return id;
    }

    DeletionsImage undeleted(TopicUndeleted event) {
        TopicHistory.Builder history = storedHistory(requireHistory(event.getTopicId())).toBuilder();
        history.getDeletionsBuilderList().getLast().setUndeletedAtMs(event.getAtMs());
        return withoutKept(UuidValues.toUuid(event.getTopicId())).with(history.build());
    }

    DeletionsImage purge(TopicPurged event) {
        TopicHistory.Builder history = Objects
                .requireNonNull(histories.get(requireHistory(event.getTopicId()))).toBuilder()
                .setPurge(event);
        DeletionsImage rest = withoutKept(UuidValues.toUuid(event.getTopicId()));
        if (purged.size() >= MAX_PURGED)
            rest = rest.without(purgedByTime.first().id());
        return rest.with(history.build());
    }

    /** An undeleted topic that is deleted for good counts as purged: a broker may still keep its logs. */
    DeletionsImage deleted(Uuid id) {
        return !histories.containsKey(id) ? this
                : purge(TopicPurged.newBuilder().setTopicId(UuidValues.of(id))
                        .setAtMs(of(id).getLast().getUndeletedAtMs()).setReason("it was deleted again")
                        .build());
    }

    /** A topic that is restored from remote storage may have the id of a purged one. */
    DeletionsImage created(Uuid id) {
        if (isKept(id))
            throw new ContradictingRecord("a topic was created with the id of a kept one: " + id);
        return isPurged(id) ? without(id) : this;
    }

    DeletionsImage suspected(KeptReplicasSuspected event) {
        TreePMap<Uuid, KeptTopic> all = keptById;
        for (KeptTopic each : keptById.values())
            all = all.plus(each.id(), each.suspected(event));
        return withKept(all, keptByTime, keptPartitions);
    }

    DeletionsImage withMarker(MarkerKept event) {
        Uuid id = requireHistory(event.getTopicId());
        MarkerKept marker = event.toBuilder().clearTopicId().clearName().build();
        List<MarkedDeletion> after = marked(id).stream()
                .map(each -> each.lacks(event) ? each.plus(marker) : each)
                .toList();
        return withHistories(histories, markedById.plus(id, after), idsByFormerName,
                markers + markersIn(after) - markersIn(marked(id)));
    }

    DeletionsImage with(TopicHistory history) {
        Uuid id = UuidValues.toUuid(history.getTopicId());
        if (history.getDeletionsCount() == 0)
            throw new IllegalArgumentException("the history of topic " + id + " has no deletion");
        DeletionsImage rest = without(id);
        if (history.hasPurge())
            return rest.withPurged(rest.purged.plus(id, history),
                    rest.purgedByTime.plus(new DatedTopic(history.getPurge().getAtMs(), id)));
        TreePMap<String, TreePSet<Uuid>> index = rest.idsByFormerName;
        for (PastDeletion each : history.getDeletionsList())
            index = index.plus(each.getName(), index.getOrDefault(each.getName(), TreePSet.empty()).plus(id));
        List<MarkedDeletion> marked = history.getDeletionsList().stream().map(MarkedDeletion::of).toList();
        TopicHistory unmarked = history.toBuilder().clearDeletions()
                .addAllDeletions(marked.stream().map(MarkedDeletion::deletion).toList()).build();
        return rest.withHistories(histories.plus(id, unmarked), markedById.plus(id, marked), index,
                rest.markers + markersIn(marked));
    }

    private DeletionsImage without(Uuid id) {
        TopicHistory history = history(id);
        if (history == null)
            return this;
        if (history.hasPurge())
            return withPurged(purged.minus(id),
                    purgedByTime.minus(new DatedTopic(history.getPurge().getAtMs(), id)));
        TreePMap<String, TreePSet<Uuid>> index = idsByFormerName;
        for (PastDeletion each : history.getDeletionsList()) {
            TreePSet<Uuid> left = index.getOrDefault(each.getName(), TreePSet.empty()).minus(id);
            index = left.isEmpty() ? index.minus(each.getName()) : index.plus(each.getName(), left);
        }
        return withHistories(histories.minus(id), markedById.minus(id), index,
                markers - markersIn(marked(id)));
    }

    private DeletionsImage withoutKept(Uuid id) {
        KeptTopic topic = kept(id);
        return topic == null ? this
                : withKept(keptById.minus(id), keptByTime.minus(DatedTopic.of(topic)),
                        keptPartitions - topic.topic().partitions().size());
    }

    private DeletionsImage withKept(TreePMap<Uuid, KeptTopic> byId, TreePSet<DatedTopic> byTime,
            int partitions) {
        return new DeletionsImage(byId, histories, markedById, idsByFormerName, purged, byTime, purgedByTime,
                partitions,
                markers);
    }

    private DeletionsImage withHistories(TreePMap<Uuid, TopicHistory> byId,
            TreePMap<Uuid, List<MarkedDeletion>> marked, TreePMap<String, TreePSet<Uuid>> byName,
            int markerCount) {
        return new DeletionsImage(keptById, byId, marked, byName, purged, keptByTime, purgedByTime,
                keptPartitions,
                markerCount);
    }

    private DeletionsImage withPurged(TreePMap<Uuid, TopicHistory> byId, TreePSet<DatedTopic> byTime) {
        return new DeletionsImage(keptById, histories, markedById, idsByFormerName, byId, keptByTime, byTime,
                keptPartitions, markers);
    }

    @Override
    public String toString() {
        return keptById.size() + " kept and " + purged.size() + " purged topics";
    }

    /** An entry of an index by time. Topics with the same time are in the order of their ids. */
    record DatedTopic(long atMs, Uuid id) implements Comparable<DatedTopic> {
        static DatedTopic of(KeptTopic topic) {
            return new DatedTopic(topic.deletedAtMs(), topic.id());
        }

        @Override
        public int compareTo(DatedTopic other) {
            return atMs == other.atMs ? id.compareTo(other.id) : Long.compare(atMs, other.atMs);
        }
    }
}
