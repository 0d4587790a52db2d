package io.tidemark.controller.call;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.BrokerRegistrationRequestData;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/**
 * The replicas of a registering broker that have kept all their replicated records through a power failure, and the
 * tagged field of a BrokerRegistration that has them. Immutable.
 *
 * @param brokerEpoch the epoch in which their logs were written
 * @param partitions their numbers, by topic
 */
public record SyncedReplicas(long brokerEpoch, Map<String, Set<Integer>> partitions) {
    public static final SyncedReplicas NONE = new SyncedReplicas(-1, Map.of());

    /** The size of the field, enough for 50,000 topics. Further ones are elected as if they had not been synced. */
    static final int MAX_BYTES = 3 << 20;
    /** Far above Kafka's own tags, which count from 0. */
    private static final int TAG = 10_000;

    public static SyncedReplicas of(long brokerEpoch, Collection<TopicPartition> replicas) {
        Map<String, Set<Integer>> partitions = new LinkedHashMap<>();
        for (TopicPartition each : replicas)
            partitions.computeIfAbsent(each.topic(), _ -> new LinkedHashSet<>()).add(each.partition());
        return new SyncedReplicas(brokerEpoch, partitions);
    }

    /** Returns those of a registration; none if it lacks the field, or that is malformed. */
    public static SyncedReplicas read(BrokerRegistrationRequestData registration) {
        try {
            for (RawTaggedField each : registration.unknownTaggedFields()) {
                if (each.tag() == TAG)
                    return of(SyncedReplicasReport.parseFrom(each.data()));
            }
            return NONE;
        } catch (InvalidProtocolBufferException malformed) {
            return NONE;
        }
    }

    private static SyncedReplicas of(SyncedReplicasReport report) {
        Map<String, Set<Integer>> partitions = new LinkedHashMap<>();
        for (SyncedTopic each : report.getTopicsList())
            partitions.put(each.getName(), Set.copyOf(each.getPartitionsList()));
        return new SyncedReplicas(report.getBrokerEpoch(), partitions);
    }

    /** Adds the field to a registration, unless there are no such replicas. */
    public void addTo(BrokerRegistrationRequestData registration) {
        if (partitions.isEmpty())
            return;
        SyncedReplicasReport.Builder report = SyncedReplicasReport.newBuilder().setBrokerEpoch(brokerEpoch);
        int bytes = 0;
        for (Map.Entry<String, Set<Integer>> each : partitions.entrySet()) {
            SyncedTopic topic = SyncedTopic.newBuilder().setName(each.getKey())
                    .addAllPartitions(each.getValue()).build();
            bytes += CodedOutputStream.computeMessageSize(SyncedReplicasReport.TOPICS_FIELD_NUMBER, topic);
            if (bytes > MAX_BYTES)
                break;
            report.addTopics(topic);
        }
        registration.unknownTaggedFields().add(new RawTaggedField(TAG, report.build().toByteArray()));
    }

    /** Returns whether a replica is among them, and no later process of the broker has registered. */
    public boolean contains(long lastBrokerEpoch, String topic, int partition) {
        return brokerEpoch == lastBrokerEpoch
                && partitions.getOrDefault(topic, Set.of()).contains(partition);
    }
}
