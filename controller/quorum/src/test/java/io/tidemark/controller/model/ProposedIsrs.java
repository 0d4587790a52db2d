package io.tidemark.controller.model;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.Uuid;

/** The ISRs that leaders proposed. Keeps all of them. */
final class ProposedIsrs {
    private record At(Uuid topicId, int partition, int partitionEpoch) {}

    private record Proposal(int leader, Map<Integer, Long> epochs) {}

    private final Map<At, List<Proposal>> all = new HashMap<>();

    /**
     * Records a proposal.
     *
     * @param partitionEpoch the partition epoch that it is based on
     * @param epochs the broker epochs of the members, by their ids
     */
    void propose(Uuid topicId, int partition, int partitionEpoch, int leader, Map<Integer, Long> epochs) {
        all.computeIfAbsent(new At(topicId, partition, partitionEpoch), _ -> new ArrayList<>())
                .add(new Proposal(leader, Map.copyOf(epochs)));
    }

    /**
     * Returns the broker epochs with which the leader of a partition, at its epoch before the change, proposed a
     * broker.
     */
    Set<Long> epochs(ReplayedEntry.Partition change, int brokerId) {
        Set<Long> epochs = new TreeSet<>();
        OptionalInt before = change.epochBefore();
        if (before.isEmpty())
            return epochs;
        At at = new At(change.topicId(), change.number(), before.getAsInt());
        for (Proposal each : all.getOrDefault(at, List.of())) {
            Long epoch = each.epochs.get(brokerId);
            if (epoch != null && each.leader == change.leaderBefore())
                epochs.add(epoch);
        }
        return epochs;
    }
}
