package io.tidemark.deploy.adopt;

import io.tidemark.broker.coordinator.FieldReader;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.PartitionCreated;
import io.tidemark.common.metadata.record.TopicCreated;
import io.tidemark.common.metadata.record.UuidValues;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;

/** Kafka's topics and partitions. The directories of replicas are dropped, since our brokers report them on demand. */
final class KafkaPartitions {
    private static final int NO_LEADER = PartitionImage.NO_LEADER;

    private record TopicState(String name, SortedMap<Integer, PartitionCreated.Builder> partitions) {}

    private final Map<Uuid, TopicState> topics = new TreeMap<>();
    private final Map<String, TopicState> byName = new HashMap<>();

    void addTopic(KafkaRecord record) {
        TopicState topic = new TopicState(record.string(), new TreeMap<>());
        topics.put(record.fields.uuid(), topic);
        byName.put(topic.name(), topic);
        record.tags();
    }

    /** Returns the topic's name. */
    String removeTopic(KafkaRecord record) {
        Uuid id = record.fields.uuid();
        record.tags();
        String name = topic(id).name();
        topics.remove(id);
        byName.remove(name);
        return name;
    }

    void add(KafkaRecord record) {
        FieldReader in = record.fields;
        PartitionCreated.Builder partition = PartitionCreated.newBuilder().setPartition(in.int32())
                .setTopicId(UuidValues.of(in.uuid())).addAllReplicas(record.brokers())
                .addAllIsr(record.brokers())
                .addAllRemovingReplicas(record.brokers()).addAllAddingReplicas(record.brokers())
                .setLeader(in.int32()).setLeaderEpoch(in.int32()).setPartitionEpoch(in.int32());
        if (record.version >= 1)
            record.directories();
        record.tags(/* recovery state */ in::int8,
                () -> partition.addAllEligibleLeaderReplicas(record.brokers()),
                /* last known ELR */ record::brokers);
        topic(UuidValues.toUuid(partition.getTopicId())).partitions().put(partition.getPartition(),
                partition);
    }

    /** A change has no epochs: it raises the partition epoch, and the leader epoch if it names a leader. */
    void change(KafkaRecord record) {
        int number = record.fields.int32();
        TopicState topic = topic(record.fields.uuid());
        PartitionCreated.Builder partition = topic.partitions().get(number);
        if (partition == null)
            throw new IllegalArgumentException("topic " + topic.name() + " has no partition " + number);
        partition.setPartitionEpoch(partition.getPartitionEpoch() + 1);
        record.tags(() -> partition.clearIsr().addAllIsr(record.brokers()),
                () -> partition.setLeader(record.fields.int32())
                        .setLeaderEpoch(partition.getLeaderEpoch() + 1),
                () -> partition.clearReplicas().addAllReplicas(record.brokers()),
                () -> partition.clearRemovingReplicas().addAllRemovingReplicas(record.brokers()),
                () -> partition.clearAddingReplicas().addAllAddingReplicas(record.brokers()),
                /* recovery state */ record.fields::int8,
                () -> partition.clearEligibleLeaderReplicas().addAllEligibleLeaderReplicas(record.brokers()),
                /* last known ELR */ record::brokers, record::directories);
    }

    /** Clears the eligible leader replicas of a topic, or of all if the record names none. */
    void clearEligible(KafkaRecord record) {
        String name = record.string();
        record.tags();
        (name.isEmpty() ? topics.values().stream() : Stream.ofNullable(byName.get(name)))
                .forEach(topic -> topic.partitions().values()
                        .forEach(PartitionCreated.Builder::clearEligibleLeaderReplicas));
    }

    private TopicState topic(Uuid id) {
        TopicState topic = topics.get(id);
        if (topic == null)
            throw new IllegalArgumentException("there is no topic " + id);
        return topic;
    }

    Stream<MetadataRecord.Builder> toRecords() {
        return topics.entrySet().stream().flatMap(topic -> Stream.concat(
                Stream.of(MetadataRecord.newBuilder().setTopicCreated(TopicCreated.newBuilder()
                        .setTopicId(UuidValues.of(topic.getKey())).setName(topic.getValue().name()))),
                topic.getValue().partitions().values().stream()
                        .map(each -> MetadataRecord.newBuilder()
                                .setPartitionCreated(stopped(each.build())))));
    }

    /** Returns the partition once all brokers have stopped: the replicas with all committed records are eligible. */
    private static PartitionCreated.Builder stopped(PartitionCreated was) {
        List<Integer> complete = was.getReplicasList().stream()
                .filter(id -> was.getIsrList().contains(id)
                        || was.getEligibleLeaderReplicasList().contains(id))
                .toList();
        return was.toBuilder().setLeader(NO_LEADER).setLastKnownLeader(NO_LEADER).clearIsr()
                .clearEligibleLeaderReplicas().addAllEligibleLeaderReplicas(complete)
                .setLeaderEpoch(was.getLeaderEpoch() + 1).setPartitionEpoch(was.getPartitionEpoch() + 1);
    }
}
