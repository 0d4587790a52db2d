package io.tidemark.controller.decision.topic;

import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.common.metadata.record.PartitionCreated;
import io.tidemark.common.metadata.record.UuidValue;
import io.tidemark.common.metadata.record.UuidValues;
import io.tidemark.controller.decision.BoundedBatch;
import io.tidemark.controller.decision.CordonedBrokers;
import io.tidemark.controller.decision.DecisionContext;
import io.tidemark.controller.decision.Refusal;
import io.tidemark.controller.decision.ReplicaRoom;
import io.tidemark.controller.decision.placement.LimitedPlacement;
import io.tidemark.controller.decision.placement.Placement;
import io.tidemark.controller.decision.placement.TopicLoad;
import io.tidemark.controller.decision.placement.UsableBroker;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;

/** The partitions that a decision creates, or the refusal. */
sealed interface NewPartitions {
    /** The least size of a partition's record, without a byte for each replica and each member of the ISR. */
    int LEAST_RECORD_BYTES = 28;

    /** They can be created, with these replicas, in the order of the partition numbers. */
    record Placed(List<BrokerIds> replicas) implements NewPartitions {
        public Placed {
            replicas = List.copyOf(replicas);
        }

        /**
         * Returns the events.
         *
         * @param awaitReplicas see {@link PartitionImage#awaitsReplicas}
         */
        List<MetadataRecord> toRecords(ClusterImage image, DecisionContext context, Uuid topicId,
                int firstNumber, boolean awaitReplicas) {
            UuidValue id = UuidValues.of(topicId);
            List<MetadataRecord> records = new ArrayList<>(replicas.size());
            for (int i = 0; i < replicas.size(); i++)
                records.add(MetadataRecord.newBuilder()
                        .setPartitionCreated(created(image, context, id, firstNumber + i, replicas.get(i))
                                .setAwaitsReplicas(awaitReplicas))
                        .build());
            return records;
        }
    }

    /** They cannot be created. */
    record Refused(Refusal refusal) implements NewPartitions {}

    /**
     * Places partitions.
     *
     * @param batch the batch to which their records will be added
     */
    static NewPartitions place(ClusterImage image, DecisionContext context, int partitions,
            int replicationFactor, TopicLoad load, BoundedBatch batch, ReplicaRoom room) {
        if (!batch.hasRoomFor(partitions, LEAST_RECORD_BYTES + replicationFactor))
            return new Refused(BoundedBatch.tooLarge());
        return switch (Placement.place(UsableBroker.of(image, context, room.cordoned()), partitions,
                replicationFactor, load,
                context.randomness())) {
            case Placement.Placed placed -> new Placed(placed.replicas());
            case Placement.TooFewBrokers few ->
                new Refused(new Refusal(Errors.INVALID_REPLICATION_FACTOR,
                        few.why() + room.cordoned().stream().min(Integer::compare)
                                .map(id -> " " + CordonedBrokers.explain(id)).orElse("")));
        };
    }

    /** Returns these partitions if the brokers have room for them, else the refusal. */
    default NewPartitions within(ReplicaRoom room, String topic) {
        return this instanceof Placed(List<BrokerIds> replicas)
                ? room.refuse(topic, replicas).<NewPartitions>map(Refused::new).orElse(this) : this;
    }

    /** As {@link #within}, for partitions from {@link #place}: they are placed again if other brokers have room. */
    default NewPartitions placedWithin(ReplicaRoom room, String topic, ClusterImage image,
            DecisionContext context, TopicLoad load) {
        NewPartitions checked = within(room, topic);
        if (checked instanceof Placed || !(this instanceof Placed(List<BrokerIds> replicas)))
            return checked;
        return new LimitedPlacement(UsableBroker.of(image, context, room.cordoned()),
                replicas.getFirst().size(), room::of)
                .place(replicas.size(), load, context.randomness()).<NewPartitions>map(Placed::new)
                .orElse(checked);
    }

    private static PartitionCreated.Builder created(ClusterImage image, DecisionContext context,
            UuidValue topicId, int number, BrokerIds replicas) {
        PartitionCreated.Builder event = PartitionCreated.newBuilder()
                .setTopicId(topicId)
                .setPartition(number)
                .setLastKnownLeader(PartitionImage.NO_LEADER);
        for (int i = 0; i < replicas.size(); i++) {
            event.addReplicas(replicas.get(i));
            if (context.mayLead(image, replicas.get(i)))
                event.addIsr(replicas.get(i));
        }
        int leader = event.getIsrList().stream().filter(each -> !context.reports().stalled().contains(each))
                .findFirst()
                .orElse(event.getIsr(0));
        return event.setLeader(leader);
    }
}
