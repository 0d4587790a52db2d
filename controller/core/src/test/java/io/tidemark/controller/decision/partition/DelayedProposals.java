package io.tidemark.controller.decision.partition;

import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.controller.decision.partition.DecisionHistory.Cause;
import io.tidemark.controller.decision.partition.DecisionHistory.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.message.AlterPartitionRequestData;
import org.apache.kafka.common.message.AlterPartitionRequestData.BrokerState;
import org.apache.kafka.common.message.AlterPartitionRequestData.PartitionData;
import org.apache.kafka.common.message.AlterPartitionRequestData.TopicData;

/**
 * The ISR proposals in transit from leaders to the controller: each may arrive late, twice, or never. A leader proposes
 * only replicas that have caught up, and while a proposal is in transit it acknowledges only records that all proposed
 * replicas have.
 */
final class DelayedProposals {
    private static final int MAX_IN_TRANSIT = 12;

    /** A proposal in transit. */
    private record Proposal(Place place, int partitionEpoch, BrokerIds isr, List<Long> brokerEpochs,
            AlterPartitionRequestData request) {}

    private final DecisionHistory history;
    private final List<Proposal> inTransit = new ArrayList<>();

    DelayedProposals(DecisionHistory history) {
        this.history = history;
    }

    /** Sends a proposal of that partition's leader, if it is alive. */
    void send(Place place) {
        PartitionImage partition = history.at(place);
        if (!partition.hasLeader() || !history.isAlive(partition.leader())
                || inTransit.size() >= MAX_IN_TRANSIT)
            return;
        BrokerIds isr = partition.isr();
        if (history.random.oneIn(8)) { // as after a proposal without a response
            send(place, partition, isr);
            return;
        }
        for (int replica : partition.replicas().toArray()) {
            if (replica == partition.leader())
                continue;
            if (isr.contains(replica) && history.random.oneIn(3))
                isr = isr.minus(replica);
            else if (history.isAlive(replica) && history.random.nextInt(3) > 0)
                isr = isr.plus(replica);
        }
        send(place, partition, isr);
    }

    private void send(Place place, PartitionImage partition, BrokerIds isr) {
        inTransit.add(new Proposal(place, partition.partitionEpoch(), isr,
                isr.stream().mapToObj(this::epoch).toList(), request(place, partition, isr)));
    }

    private AlterPartitionRequestData request(Place place, PartitionImage partition, BrokerIds isr) {
        List<BrokerState> members = isr.stream()
                .mapToObj(id -> new BrokerState().setBrokerId(id).setBrokerEpoch(epoch(id)))
                .toList();
        PartitionData data = new PartitionData().setPartitionIndex(place.partition())
                .setLeaderEpoch(partition.leaderEpoch())
                .setPartitionEpoch(partition.partitionEpoch())
                .setNewIsrWithEpochs(members);
        if (history.random.oneIn(20)) // from a leader with an old image
            data.setLeaderEpoch(data.leaderEpoch() - history.random.nextInt(2))
                    .setPartitionEpoch(data.partitionEpoch() - history.random.nextInt(2));
        return new AlterPartitionRequestData().setBrokerId(partition.leader())
                .setBrokerEpoch(history.process(partition.leader()).epoch)
                .setTopics(List.of(
                        new TopicData().setTopicId(place.topicId()).setPartitions(List.of(data))));
    }

    private long epoch(int id) {
        return Objects.requireNonNull(history.image.brokers().broker(id)).epoch();
    }

    /** Delivers one; sometimes it was sent twice, and the other one stays in transit. */
    void arrive() {
        if (inTransit.isEmpty())
            return;
        int index = history.random.nextInt(inTransit.size());
        Proposal proposal = history.random.oneIn(10) ? inTransit.get(index) : inTransit.remove(index);
        history.decide(new AlterPartition(), proposal.request(),
                new Cause(false, Map.of(proposal.place(), stillCaughtUp(proposal))));
    }

    /** Returns the proposed replicas that have not been restarted, while the leader still relies on that proposal. */
    private BrokerIds stillCaughtUp(Proposal proposal) {
        PartitionImage partition = history.image.topics().partition(proposal.place().topicId(),
                proposal.place().partition());
        if (partition == null || partition.partitionEpoch() != proposal.partitionEpoch())
            return BrokerIds.NONE;
        BrokerIds still = proposal.isr();
        for (int i = 0; i < proposal.isr().size(); i++) {
            BrokerImage broker = history.image.brokers().broker(proposal.isr().get(i));
            if (broker == null || broker.epoch() != proposal.brokerEpochs().get(i))
                still = still.minus(proposal.isr().get(i));
        }
        return still;
    }

    /** Loses one. */
    void lose() {
        if (!inTransit.isEmpty())
            inTransit.remove(history.random.nextInt(inTransit.size()));
    }

    /** Acknowledges a write, if all replicas that must have it are alive. */
    void acknowledge(Place place) {
        PartitionImage partition = history.at(place);
        if (!partition.hasLeader())
            return;
        BrokerIds members = partition.isr();
        for (Proposal each : inTransit) {
            if (each.place().equals(place) && each.partitionEpoch() == partition.partitionEpoch())
                for (int id : each.isr().toArray())
                    members = members.plus(id);
        }
        int min = history.minInsyncReplicas(history.topic(place), partition);
        if (partition.isr().size() >= min && members.stream().allMatch(history::isAlive))
            history.model(place).acknowledged(members, min);
    }
}
