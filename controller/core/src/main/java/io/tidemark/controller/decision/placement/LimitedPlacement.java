package io.tidemark.controller.decision.placement;

import io.tidemark.common.balance.RackLimit;
import io.tidemark.common.metadata.image.BrokerIds;
import io.tidemark.common.port.Randomness;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;

/**
 * Places partitions on brokers of which some have little room. It places them in rounds, each on the brokers that still
 * have room, and with no more partitions than the fullest of these can take. It gives up rather than use fewer racks or
 * fewer ready brokers for a partition than a {@link Placement} on all brokers would.
 */
public final class LimitedPlacement {
    private final List<UsableBroker> brokers;
    private final int replicationFactor;
    private final Map<Integer, Integer> room = new HashMap<>();

    /** @param roomOf returns how many further replicas fit on a broker, by its id */
    public LimitedPlacement(List<UsableBroker> brokers, int replicationFactor, IntUnaryOperator roomOf) {
        this.brokers = brokers;
        this.replicationFactor = replicationFactor;
        brokers.forEach(each -> room.put(each.id(), roomOf.applyAsInt(each.id())));
    }

    /** Returns the replicas of each partition, as {@link Placement#place} does; empty if they do not fit. Called once. */
    public Optional<List<BrokerIds>> place(int partitions, TopicLoad existing, Randomness randomness) {
        List<BrokerIds> replicas = new ArrayList<>(partitions);
        TopicLoad load = existing;
        while (replicas.size() < partitions) {
            List<UsableBroker> open = brokers.stream().filter(each -> roomOf(each) > 0).toList();
            int count = open.stream().mapToInt(this::roomOf).reduce(partitions - replicas.size(), Math::min);
            if (!isAsSafe(open) || !(Placement.place(open, count, replicationFactor, load,
                    randomness) instanceof Placement.Placed(List<BrokerIds> round)))
                return Optional.empty();
            round.forEach(each -> each.stream().forEach(id -> room.merge(id, -1, Integer::sum)));
            replicas.addAll(round);
            load = load.plus(round);
        }
        return Optional.of(replicas);
    }

    private int roomOf(UsableBroker broker) {
        return room.getOrDefault(broker.id(), 0);
    }

    private boolean isAsSafe(List<UsableBroker> open) {
        return rackLimit(open) == rackLimit(brokers)
                && usedOfReady(open, UsableBroker::id) == usedOfReady(brokers, UsableBroker::id)
                && usedOfReady(open, UsableBroker::rack) == usedOfReady(brokers, UsableBroker::rack);
    }

    private int rackLimit(List<UsableBroker> candidates) {
        return RackLimit.of(RackLimit.sizes(candidates.stream().map(UsableBroker::rack)), replicationFactor);
    }

    /** Returns how many different values of a property the replicas of one partition can have on ready brokers. */
    private long usedOfReady(List<UsableBroker> candidates, Function<UsableBroker, Object> property) {
        return candidates.stream().filter(UsableBroker::ready).map(property).distinct()
                .limit(replicationFactor).count();
    }
}
