package io.tidemark.common.metadata.image;

import io.tidemark.common.metadata.record.KeptReplicasSuspected;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.TopicKept;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.Uuid;

/**
 * A deleted topic that can be undeleted, as it was at its deletion.
 *
 * @param event the deletion, with the suspicions since
 */
public record KeptTopic(TopicImage topic, ConfigImage config, TopicKept event) {
    public Uuid id() {
        return topic.id();
    }

    /** The name that it had, which another topic may have now. */
    public String name() {
        return topic.name();
    }

    public long deletedAtMs() {
        return event.getAtMs();
    }

    /** The greatest leader epoch of its partitions. */
    public int leaderEpoch() {
        int epoch = 0;
        for (PartitionImage each : topic.partitions())
            epoch = Math.max(epoch, each.leaderEpoch());
        return epoch;
    }

    /** The brokers that have its replicas. */
    public SortedSet<Integer> brokers() {
        SortedSet<Integer> brokers = new TreeSet<>();
        topic.partitions().forEach(each -> brokers.addAll(each.replicas().toList()));
        return brokers;
    }

    KeptTopic suspected(KeptReplicasSuspected added) {
        Map<Integer, KeptReplicasSuspected> byBroker = new TreeMap<>();
        event.getSuspicionsList().forEach(each -> byBroker.put(each.getBrokerId(), each));
        byBroker.merge(added.getBrokerId(), added, (was, _) -> was.toBuilder().mergeFrom(added).build());
        return new KeptTopic(topic, config,
                event.toBuilder().clearSuspicions().addAllSuspicions(byBroker.values()).build());
    }

    /** Returns the records of a snapshot: they create the topic, and delete it. */
    List<MetadataRecord> toRecords() {
        List<MetadataRecord> records = new ArrayList<>();
        new TopicRecords(List.of(topic)).forEachRemaining(records::add);
        if (!config.isEmpty())
            records.add(MetadataRecord.newBuilder()
                    .setConfigChanged(config.toRecord(ConfigResource.topic(name()))).build());
        records.add(MetadataRecord.newBuilder().setTopicKept(event).build());
        return records;
    }
}
