package io.tidemark.broker.group.member;

import io.tidemark.broker.replica.MetadataCache;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.MetadataRecord;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.Uuid;

/** Changes the topics in the metadata that a coordinator sees. */
public final class TestTopics {
    private TestTopics() {}

    /** Returns the id of a topic that is called so. */
    public static Uuid id(String topic) {
        return new Uuid(7, topic.hashCode());
    }

    /** Creates a topic, or adds partitions to it. */
    public static void createPartitions(MetadataCache metadata, String topic, int from, int to) {
        List<MetadataRecord> records = new ArrayList<>();
        if (metadata.get().brokers().broker(1) == null)
            records.addAll(List.of(Events.registered(1, 1), Events.unfenced(1, 1)));
        if (from == 0)
            records.add(Events.topic(id(topic), topic));
        for (int partition = from; partition < to; partition++)
            records.add(Events.created(Events.partition(id(topic), partition, 1)));
        replay(metadata, records);
    }

    /** Deletes a topic. */
    public static void delete(MetadataCache metadata, String topic) {
        replay(metadata, List.of(Events.topicDeleted(id(topic))));
    }

    /** Applies any changes of the metadata. */
    public static void replay(MetadataCache metadata, List<MetadataRecord> records) {
        ClusterImage image = metadata.get();
        for (MetadataRecord each : records)
            image = image.replay(each);
        metadata.set(image);
    }
}
