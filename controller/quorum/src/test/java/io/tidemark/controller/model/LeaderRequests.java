package io.tidemark.controller.model;

import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.image.TopicImage;
import io.tidemark.sim.SeededRandomness;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AllocateProducerIdsRequestData;
import org.apache.kafka.common.message.AllocateProducerIdsResponseData;
import org.apache.kafka.common.message.AlterPartitionRequestData;
import org.apache.kafka.common.message.AlterPartitionRequestData.BrokerState;
import org.apache.kafka.common.message.AlterPartitionRequestData.PartitionData;
import org.apache.kafka.common.message.AlterPartitionRequestData.TopicData;
import org.apache.kafka.common.message.AlterPartitionResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * Sends the requests that a broker makes for itself: ISR proposals for partitions that it leads by its image, which may
 * be old, and allocations of producer ids. While faults are injected, followers fall behind and catch up at random;
 * after that they all catch up. On the broker's shard.
 */
final class LeaderRequests {
    private static final int MAX_PAUSE_MS = 600;
    private static final byte RECOVERED = 0;

    private record Led(TopicImage topic, int number, PartitionImage partition) {}

    private final ModelWorld world;
    private final ModelBroker.Incarnation incarnation;
    private final SeededRandomness randomness;

    LeaderRequests(ModelWorld world, ModelBroker.Incarnation incarnation, SeededRandomness randomness) {
        this.world = world;
        this.incarnation = incarnation;
        this.randomness = randomness.fork("leader");
    }

    void begin() {
        incarnation.shard.schedule(20 + randomness.nextInt(MAX_PAUSE_MS), () -> {
            if (incarnation.epoch() >= 0) {
                proposeIsrs();
                if (!world.hasEndedFaults() && randomness.oneIn(10))
                    allocateProducerIds();
            }
            begin();
        });
    }

    private void proposeIsrs() {
        AlterPartitionRequestData request = new AlterPartitionRequestData()
                .setBrokerId(incarnation.id())
                .setBrokerEpoch(incarnation.epoch());
        for (Led each : led()) {
            if (!world.hasEndedFaults() && !randomness.oneIn(3))
                continue;
            List<Integer> isr = wanted(each.partition);
            if (!world.hasEndedFaults() || isr.size() > each.partition.isr().size())
                request.topics().add(proposal(each, isr));
        }
        if (!request.topics().isEmpty())
            ForwardedRequests.send(incarnation, ApiKeys.ALTER_PARTITION, request,
                    AlterPartitionResponseData.class, (response, _) -> {
                        if (response != null)
                            requireDone(response);
                    });
    }

    private List<Led> led() {
        List<Led> all = new ArrayList<>();
        for (TopicImage topic : incarnation.image().topics().all()) {
            for (int number = 0; number < topic.partitions().size(); number++) {
                PartitionImage partition = topic.partitions().get(number);
                if (partition.leader() == incarnation.id())
                    all.add(new Led(topic, number, partition));
            }
        }
        return all;
    }

    private List<Integer> wanted(PartitionImage partition) {
        List<Integer> isr = new ArrayList<>(partition.isr().toList());
        if (world.hasEndedFaults() || randomness.oneIn(2)) {
            for (int replica : partition.replicas().toArray()) {
                if (!isr.contains(replica)
                        && (world.hasEndedFaults() ? isUnfenced(replica) : randomness.oneIn(2)))
                    isr.add(replica);
            }
        } else {
            isr.removeIf(member -> member != incarnation.id() && randomness.oneIn(2));
        }
        return isr;
    }

    private boolean isUnfenced(int id) {
        BrokerImage broker = incarnation.image().brokers().broker(id);
        return broker != null && broker.canLead();
    }

    private TopicData proposal(Led led, List<Integer> isr) {
        ClusterImage image = incarnation.image();
        PartitionData data = new PartitionData().setPartitionIndex(led.number)
                .setLeaderEpoch(led.partition.leaderEpoch())
                .setPartitionEpoch(led.partition.partitionEpoch())
                .setLeaderRecoveryState(RECOVERED);
        Map<Integer, Long> epochs = new TreeMap<>();
        for (int id : isr) {
            BrokerImage broker = image.brokers().broker(id);
            if (broker != null)
                epochs.put(id, broker.epoch());
        }
        epochs.forEach((id, epoch) -> data.newIsrWithEpochs()
                .add(new BrokerState().setBrokerId(id).setBrokerEpoch(epoch)));
        world.proposedIsrs.propose(led.topic.id(), led.number, led.partition.partitionEpoch(),
                incarnation.id(), epochs);
        return new TopicData().setTopicId(led.topic.id()).setPartitions(List.of(data));
    }

    private void requireDone(AlterPartitionResponseData response) {
        if (response.errorCode() != Errors.NONE.code())
            return;
        for (AlterPartitionResponseData.TopicData topic : response.topics()) {
            for (AlterPartitionResponseData.PartitionData each : topic.partitions()) {
                if (each.errorCode() == Errors.NONE.code())
                    requireReached(topic.topicId(), each);
            }
        }
    }

    private void requireReached(Uuid topicId, AlterPartitionResponseData.PartitionData answer) {
        PartitionImage committed = world.history.newest().topics().partition(topicId,
                answer.partitionIndex());
        ReplayedEntry.require(committed == null || committed.partitionEpoch() >= answer.partitionEpoch(),
                "broker %d is told of %s, which is not committed; there is %s", incarnation.id(), answer,
                committed);
    }

    private void allocateProducerIds() {
        AllocateProducerIdsRequestData request = new AllocateProducerIdsRequestData()
                .setBrokerId(incarnation.id())
                .setBrokerEpoch(incarnation.epoch());
        ForwardedRequests.send(incarnation, ApiKeys.ALLOCATE_PRODUCER_IDS, request,
                AllocateProducerIdsResponseData.class, (response, _) -> {
                    if (response != null && response.errorCode() == Errors.NONE.code())
                        world.outcomes.add(new CommandEffect.ProducerIdsGiven(response.producerIdStart(),
                                response.producerIdStart() + response.producerIdLen()),
                                CommandOutcomes.CommandResult.DONE);
                });
    }
}
