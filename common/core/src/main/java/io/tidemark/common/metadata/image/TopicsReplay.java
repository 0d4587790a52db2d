package io.tidemark.common.metadata.image;

import io.tidemark.common.metadata.record.PartitionChanged;
import io.tidemark.common.metadata.record.PartitionCreated;
import io.tidemark.common.metadata.record.TopicCreated;
import io.tidemark.common.metadata.record.UuidValue;
import io.tidemark.common.metadata.record.UuidValues;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * Replays events on the topics. A topic that changes gets a mutable copy until the end of the replay, so that a
 * thousand changes of its partitions cost a thousand array stores. Owned by one thread.
 */
final class TopicsReplay {
    private final TopicsImage before;
    private final PersistentMapBuilder<String, Uuid> names;

    /** The topics that changed, deleted ones included. */
    private final Map<Uuid, MutableTopic> mutable = new HashMap<>();

    private final PartitionReplay partitions = new PartitionReplay();
    private int partitionCount;

    /** The topic of the last event, cached because the next event is usually about the same topic. */
    private @Nullable MutableTopic last;

    TopicsReplay(TopicsImage before) {
        this.before = before;
        names = new PersistentMapBuilder<>(before.idsByName());
        partitionCount = before.partitionCount();
    }

    void created(TopicCreated event) {
        TopicImage topic = TopicImage.created(event);
        if (mutable.containsKey(topic.id()) || before.topic(topic.id()) != null)
            throw new ContradictingRecord(
                    "topic '" + topic.name() + "' was created with the id of another: " + topic.id());
        if (names.get(topic.name()) != null)
            throw new ContradictingRecord(
                    "topic '" + topic.name() + "' was created, but there is one with that name");
        MutableTopic created = new MutableTopic(null, topic);
        mutable.put(topic.id(), created);
        last = created;
        names.put(topic.name(), topic.id());
    }

    /** Deletes a topic and returns it as it was. */
    TopicImage deleted(UuidValue id) {
        MutableTopic topic = require(id, "was deleted");
        TopicImage deleted = Objects.requireNonNull(topic.finished());
        topic.deleted = true;
        partitionCount -= topic.partitions.size();
        names.remove(topic.image.name());
        last = null;
        return deleted;
    }

    void undeleted(TopicImage kept, String name) {
        if (has(name))
            throw new ContradictingRecord(
                    "topic '" + name + "' was undeleted, but there is one with that name");
        MutableTopic topic = new MutableTopic(before.topic(kept.id()),
                new TopicImage(kept.id(), name, kept.originalName(), kept.partitions(), kept.unknown()));
        topic.changed.set(0, kept.partitions().size());
        mutable.put(kept.id(), topic);
        names.put(name, kept.id());
        partitionCount += kept.partitions().size();
    }

    PartitionImage created(PartitionCreated event) {
        MutableTopic topic = require(event.getTopicId(), "got a partition");
        int partition = event.getPartition();
        if (partition != topic.partitions.size())
            throw new ContradictingRecord("partition %d of topic '%s' was created, but its next one is %d"
                    .formatted(partition, topic.image.name(), topic.partitions.size()));
        PartitionImage now = partitions.created(event);
        topic.partitions.add(now);
        topic.changed.set(partition);
        partitionCount++;
        return now;
    }

    /** Changes a partition and returns it before and after. */
    Change changed(PartitionChanged event) {
        MutableTopic topic = require(event.getTopicId(), "had a partition change");
        int partition = event.getPartition();
        if (partition < 0 || partition >= topic.partitions.size())
            throw new ContradictingRecord("partition %d of topic '%s' changed, but it has only %d"
                    .formatted(partition, topic.image.name(), topic.partitions.size()));
        PartitionImage was = topic.partitions.get(partition);
        PartitionImage now = changed(topic, was, event);
        topic.partitions.set(partition, now);
        topic.changed.set(partition);
        return new Change(was, now);
    }

    private PartitionImage changed(MutableTopic topic, PartitionImage was, PartitionChanged event) {
        try {
            return partitions.changed(was, event);
        } catch (IllegalArgumentException e) {
            throw new ContradictingRecord("partition %d of topic '%s' cannot have changed: %s"
                    .formatted(event.getPartition(), topic.image.name(), e.getMessage()), e);
        }
    }

    void requireExists(UuidValue id, String what) {
        require(id, what);
    }

    boolean has(String name) {
        return names.get(name) != null;
    }

    boolean has(UuidValue id) {
        return find(UuidValues.toUuid(id)) != null;
    }

    private MutableTopic require(UuidValue id, String what) {
        MutableTopic topic = last;
        if (topic != null && topic.image.id().getMostSignificantBits() == id.getHigh()
                && topic.image.id().getLeastSignificantBits() == id.getLow())
            return topic;
        Uuid topicId = UuidValues.toUuid(id);
        topic = find(topicId);
        if (topic == null)
            throw new ContradictingRecord(
                    "topic " + topicId + " " + what + ", but there is none with that id");
        last = topic;
        return topic;
    }

    /** Returns the topic's mutable copy, and creates it if necessary; null if there is no such topic. */
    private @Nullable MutableTopic find(Uuid id) {
        MutableTopic known = mutable.get(id);
        if (known != null)
            return known.deleted ? null : known;
        TopicImage image = before.topic(id);
        if (image == null)
            return null;
        MutableTopic opened = new MutableTopic(image, image);
        mutable.put(id, opened);
        return opened;
    }

    /** Ends the replay and returns the new topics and their deltas. */
    @SuppressWarnings("ReferenceEquality")
    Finished finished() {
        PersistentMapBuilder<Uuid, TopicImage> topics = new PersistentMapBuilder<>(before.byId());
        Map<Uuid, TopicDelta> deltas = HashMap.newHashMap(mutable.size());
        for (Map.Entry<Uuid, MutableTopic> each : mutable.entrySet()) {
            TopicImage now = each.getValue().finished();
            TopicImage was = each.getValue().was;
            if (now != null)
                topics.put(each.getKey(), now);
            else if (was != null)
                topics.remove(each.getKey());
            if (now != was)
                deltas.put(each.getKey(), new TopicDelta(was, now, each.getValue().changed));
        }
        return new Finished(new TopicsImage(topics.build(), names.build(), partitionCount,
                before.counts().after(deltas.values())), deltas);
    }

    /** The result of a replay. */
    record Finished(TopicsImage image, Map<Uuid, TopicDelta> deltas) {}

    /** A partition before and after an event. */
    record Change(PartitionImage was, PartitionImage now) {}

    /** The mutable copy of a topic that events changed. */
    private static final class MutableTopic {
        /** The topic before the replay; null if it was created since. */
        final @Nullable TopicImage was;

        /** The topic's id and name, and its partitions at first. */
        final TopicImage image;
        final PartitionVector.Builder partitions;
        final BitSet changed = new BitSet();
        boolean deleted;

        MutableTopic(@Nullable TopicImage was, TopicImage image) {
            this.was = was;
            this.image = image;
            partitions = image.partitions().toBuilder();
        }

        @Nullable
        TopicImage finished() {
            if (deleted)
                return null;
            return changed.isEmpty() ? image : image.with(partitions.build());
        }
    }
}
