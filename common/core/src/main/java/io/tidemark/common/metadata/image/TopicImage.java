package io.tidemark.common.metadata.image;

import com.google.protobuf.UnknownFieldSet;
import io.tidemark.common.metadata.record.TopicCreated;
import io.tidemark.common.metadata.record.UuidValues;
import org.apache.kafka.common.Uuid;

/**
 * A topic and its partitions.
 *
 * @param id the topic id, which is never reused
 * @param name the name, unique among the current topics
 * @param originalName the name that it was created with, which its objects in remote storage keep
 * @param partitions the partitions, numbered from 0
 * @param unknown fields that newer nodes wrote
 */
public record TopicImage(Uuid id, String name, String originalName, PartitionVector partitions,
        UnknownFieldSet unknown) {
    public TopicImage {
        if (id.equals(Uuid.ZERO_UUID))
            throw new IllegalArgumentException("topic '" + name + "' has no id");
        if (name.isEmpty())
            throw new IllegalArgumentException("topic " + id + " has no name");
    }

    static TopicImage created(TopicCreated event) {
        return new TopicImage(UuidValues.toUuid(event.getTopicId()), event.getName(),
                event.getOriginalName().isEmpty() ? event.getName() : event.getOriginalName(),
                PartitionVector.EMPTY, event.getUnknownFields());
    }

    TopicImage with(PartitionVector newPartitions) {
        return new TopicImage(id, name, originalName, newPartitions, unknown);
    }

    /** The record that creates this topic, without its partitions. */
    TopicCreated toRecord() {
        return TopicCreated.newBuilder()
                .setTopicId(UuidValues.of(id))
                .setName(name)
                .setOriginalName(originalName.equals(name) ? "" : originalName)
                .setUnknownFields(unknown)
                .build();
    }

    @Override
    public String toString() {
        return name + " (" + id + "), " + partitions;
    }
}
