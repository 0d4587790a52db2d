package io.tidemark.common.admin.plan;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.ClusterClient;
import io.tidemark.common.admin.cluster.TopicPartitions;
import io.tidemark.common.balance.BalanceInput;
import io.tidemark.common.balance.BalancePartition;
import io.tidemark.common.balance.BalancePlan;
import io.tidemark.common.balance.BalancePlanner;
import io.tidemark.common.balance.BrokerShare;
import io.tidemark.common.port.Clock;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/**
 * A plan for a balance as an operator sees it. The planner counts preferred leaders, whether they run or not. Here each
 * broker has the partitions that it really leads, and one that is not running has no load.
 *
 * @param stopped the brokers that are not running
 */
public record BalancePreview(BalancePlan plan, Set<Integer> stopped) {
    /** Plans a balance of all topics and brokers. Blocks for the seconds in which it measures the load. */
    public static BalancePreview measure(ClusterClient client, Clock clock, ObservedLayout observed)
            throws CommandException {
        return of(observed, LoadSample.take(client, clock, _ -> OptionalLong.empty(), observed), Set.of(),
                Set.of());
    }

    /** Plans a balance, with the arguments of {@link BalanceInputs#of}. */
    public static BalancePreview of(ObservedLayout observed, LoadSample sample, Set<Integer> drained,
            Set<String> fixed) throws CommandException {
        BalanceInput input = BalanceInputs.of(observed, sample, drained, fixed);
        BalancePlan plan = BalancePlanner.plan(input);
        Set<Integer> stopped = new HashSet<>(observed.layout().brokerIds());
        observed.layout().running().forEach(stopped::remove);
        Map<TopicPartition, TopicPartitionInfo> described = TopicPartitions.byId(observed.topics());
        Map<BalancePartition, List<Integer>> moved = new HashMap<>();
        plan.moves().forEach(each -> moved.put(each.partition(), each.replicas()));
        Work before = new Work(stopped);
        Work after = new Work(stopped);
        for (BalancePartition each : input.partitions()) {
            TopicPartitionInfo now = Objects
                    .requireNonNull(described.get(new TopicPartition(each.topic(), each.number())));
            if (!TopicPartitions.hasLeader(now))
                continue;
            Optional<Integer> leader = Optional.of(now.leader().id());
            List<Integer> target = moved.get(each);
            before.add(each, each.replicas(), leader);
            after.add(each, target == null ? each.replicas() : target,
                    target == null ? leader : observed.layout().firstRunning(target));
        }
        return new BalancePreview(new BalancePlan(plan.moves(), before.applyTo(plan.before()),
                after.applyTo(plan.after()), plan.obstacles()), stopped);
    }

    /** Adds up the leaders and the load of the running brokers. */
    private static final class Work {
        private final Set<Integer> stopped;
        private final Map<Integer, Integer> leaders = new HashMap<>();
        private final Map<Integer, Long> load = new HashMap<>();

        Work(Set<Integer> stopped) {
            this.stopped = stopped;
        }

        void add(BalancePartition partition, List<Integer> replicas, Optional<Integer> leader) {
            List<Integer> running = replicas.stream().filter(each -> !stopped.contains(each)).toList();
            for (int broker : running) {
                boolean leads = leader.equals(Optional.of(broker));
                leaders.merge(broker, leads ? 1 : 0, Integer::sum);
                load.merge(broker, partition.bytesPerSecond() * (leads ? running.size() : 1), Long::sum);
            }
        }

        List<BrokerShare> applyTo(List<BrokerShare> shares) {
            return shares.stream().map(each -> new BrokerShare(each.broker(), each.replicas(),
                    leaders.getOrDefault(each.broker(), 0), each.bytes(),
                    load.getOrDefault(each.broker(), 0L)))
                    .toList();
        }
    }
}
