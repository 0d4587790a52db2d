package io.tidemark.testing.bench.groups;

import io.tidemark.testing.bench.ClusterComparison;
import io.tidemark.testing.bench.ClusterComparison.Pair;
import io.tidemark.testing.bench.Figures;
import io.tidemark.testing.bench.Part;
import io.tidemark.testing.cluster.CreatedTopics;
import io.tidemark.testing.cluster.ServerCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Measures how long a rebalance of 1,000 partitions takes in a group of 1, 10 and 100 members: from the moment that a
 * member joins or leaves until every member has its assignment. The members only speak the protocol, and send their
 * next request as soon as it can succeed, so that the figure is the coordinator's time, without a client's pauses
 * between heartbeats. Each node coordinates the same number of rebalances and is warmed up: its JVM takes seconds to
 * compile the coordinator's code, which runs at half the speed until then.
 */
public final class RebalancePart implements Part {
    private static final int PARTITIONS = 1_000;
    /** Divided by the group's size: small groups rebalance fast, and rarely executed code is slow. */
    private static final int REBALANCES = 3_000;
    private static final int FEWEST = 150;
    private static final int MOST = 300;
    private static final int WARM_UPS = 2;
    private static final String TOPIC = "thousand";

    private record Millis(double join, double leave) {}

    @Override
    public void measure(Path directory, Figures figures) throws Exception {
        try (ClusterComparison clusterComparison = GroupClusters.start(directory)) {
            clusterComparison.warmUp(cluster -> {
                CreatedTopics.create(cluster.bootstrapServers(), List.of(TOPIC), PARTITIONS, 3);
                return rebalances(cluster, 100);
            });
            for (int i = 0; i < WARM_UPS; i++)
                for (int members : List.of(1, 10, 100))
                    clusterComparison.warmUp(cluster -> rebalances(cluster, members));
            for (int members : List.of(1, 10, 100)) {
                List<Pair<Millis>> rounds = clusterComparison
                        .measure(cluster -> rebalances(cluster, members));
                String name = "rebalance_" + members;
                figures.put(name + "_join_ms", rounds, Millis::join);
                // After the only member has left, nobody receives an assignment.
                if (members > 1)
                    figures.put(name + "_leave_ms", rounds, Millis::leave);
            }
        }
    }

    /** Returns the median times of rebalances in which the last member joins, and in which it leaves. */
    private static Millis rebalances(ServerCluster cluster, int members) throws Exception {
        Collection<ProtocolGroup> groups = ProtocolGroup.onEachNode(cluster, TOPIC, PARTITIONS);
        int times = Math.clamp(REBALANCES / members, FEWEST, MOST) / groups.size();
        List<Double> joins = new ArrayList<>();
        List<Double> leaves = new ArrayList<>();
        for (ProtocolGroup group : groups)
            rebalance(group, members, times, joins, leaves);
        return new Millis(median(joins), median(leaves));
    }

    private static double median(List<Double> values) {
        return Figures.median(values.stream().mapToDouble(each -> each).toArray());
    }

    private static void rebalance(ProtocolGroup group, int members, int times, List<Double> joins,
            List<Double> leaves) throws IOException {
        List<ProtocolMember> stable = new ArrayList<>();
        try {
            for (int i = 1; i < members; i++) {
                ProtocolMember next = new ProtocolMember(group);
                stable.add(next);
                join(next, stable.subList(0, i - 1));
            }
            for (int i = 0; i < times; i++) {
                try (ProtocolMember last = new ProtocolMember(group)) {
                    long begin = System.nanoTime();
                    join(last, stable);
                    long joined = System.nanoTime();
                    leave(last, stable);
                    joins.add((joined - begin) / 1e6);
                    leaves.add((System.nanoTime() - joined) / 1e6);
                }
            }
        } finally {
            for (ProtocolMember each : stable)
                each.close();
        }
    }

    private static void join(ProtocolMember newcomer, List<ProtocolMember> others) throws IOException {
        newcomer.obtainMemberId();
        newcomer.sendJoin();
        List<ProtocolMember> all = new ArrayList<>(others);
        rejoin(others);
        all.add(newcomer);
        sync(all);
    }

    private static void leave(ProtocolMember leaver, List<ProtocolMember> others) throws IOException {
        leaver.leave();
        rejoin(others);
        sync(others);
    }

    private static void rejoin(List<ProtocolMember> members) throws IOException {
        for (ProtocolMember each : members)
            each.sendHeartbeat();
        for (ProtocolMember each : members) {
            // The newcomer's request may not have arrived yet.
            while (!each.receiveRebalanceInProgress())
                each.sendHeartbeat();
            each.sendJoin();
        }
    }

    /** Completes a rebalance after all members have sent JoinGroup requests. */
    private static void sync(List<ProtocolMember> members) throws IOException {
        for (ProtocolMember each : members) {
            each.receiveJoin();
            each.sendSync();
        }
        for (ProtocolMember each : members)
            each.receiveSync();
    }
}
