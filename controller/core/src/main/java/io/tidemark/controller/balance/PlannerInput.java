package io.tidemark.controller.balance;

import io.tidemark.common.balance.BalanceBroker;
import io.tidemark.common.balance.BalanceInput;
import io.tidemark.common.balance.BalancePartition;
import io.tidemark.common.balance.BrokerRole;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.controller.call.ReplicaLoads;
import io.tidemark.controller.call.TopicLoad;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/** Combines the metadata with the reports of the brokers for the planner. */
final class PlannerInput {
    /** The partitions of one topic, by their numbers. */
    private static final class TopicLoads {
        private final long[] bytes;
        private final long[] bytesPerSecond;

        TopicLoads(int partitions) {
            bytes = new long[partitions];
            bytesPerSecond = new long[partitions];
        }
    }

    private final Map<Uuid, TopicLoads> loads = new HashMap<>();
    private final Observation observation;

    private PlannerInput(Observation observation) {
        this.observation = observation;
    }

    static BalanceInput of(Observation observation) {
        return new PlannerInput(observation).build();
    }

    private BalanceInput build() {
        List<BalanceBroker> brokers = new ArrayList<>();
        for (BrokerImage each : observation.image().brokers().all()) {
            BrokerLoad load = observation.loads().get(each.id());
            ReplicaLoads replicas = load == null ? null : load.replicas();
            if (replicas != null)
                add(replicas);
            brokers.add(new BalanceBroker(each.id(), each.rack().orElse(null), role(each),
                    replicas != null && replicas.hasRoomBytes() ? replicas.getRoomBytes() : Long.MAX_VALUE));
        }
        List<BalancePartition> partitions = new ArrayList<>(observation.image().topics().partitionCount());
        for (TopicImage topic : observation.image().topics().all())
            add(topic, partitions);
        return new BalanceInput(brokers, partitions);
    }

    private BrokerRole role(BrokerImage broker) {
        if (observation.settings().drained().contains(broker.id()))
            return BrokerRole.DRAINED;
        return observation.takesReplicas(broker.id()) ? BrokerRole.ACTIVE : BrokerRole.DOWN;
    }

    /** Clients may have written to two brokers in turn, so what they wrote is added up. */
    private void add(ReplicaLoads replicas) {
        long windowMs = Math.max(1, replicas.getWindowMs());
        for (TopicLoad each : replicas.getTopicsList()) {
            Uuid id = new Uuid(each.getTopicIdHigh(), each.getTopicIdLow());
            TopicImage topic = observation.image().topics().topic(id);
            if (topic == null || each.getBytesCount() != each.getPartitionsCount()
                    || each.getAppendedBytesCount() != each.getPartitionsCount())
                continue;
            TopicLoads known = loads.computeIfAbsent(id, _ -> new TopicLoads(topic.partitions().size()));
            for (int i = 0; i < each.getPartitionsCount(); i++) {
                int number = each.getPartitions(i);
                if (number < 0 || number >= known.bytes.length)
                    continue;
                known.bytes[number] = Math.max(known.bytes[number], each.getBytes(i));
                known.bytesPerSecond[number] += Math.max(0, each.getAppendedBytes(i))
                        * TimeUnit.SECONDS.toMillis(1) / windowMs;
            }
        }
    }

    private void add(TopicImage topic, List<BalancePartition> partitions) {
        TopicLoads known = loads.get(topic.id());
        for (int number = 0; number < topic.partitions().size(); number++) {
            PartitionImage partition = topic.partitions().get(number);
            partitions.add(new BalancePartition(topic.name(), number, partition.replicas().toList(),
                    value(known == null ? null : known.bytes, number),
                    value(known == null ? null : known.bytesPerSecond, number),
                    partition.hasLeader() && !partition.isReassigning()));
        }
    }

    private static long value(long @Nullable [] values, int number) {
        return values == null ? 0 : values[number];
    }
}
