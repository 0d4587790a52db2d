package io.tidemark.common.admin.health;

import com.google.protobuf.Message;
import io.tidemark.common.admin.cluster.NodeStatusResult;
import io.tidemark.common.admin.cluster.NodeStatusResult.Answered;
import io.tidemark.common.admin.cluster.NodeStatusResult.NotAnswered;
import io.tidemark.common.admin.cluster.NodeStatusResult.Reason;
import io.tidemark.common.admin.health.ObservedCluster.ObservedFeature;
import io.tidemark.common.admin.health.ObservedQuorum.Led;
import io.tidemark.common.admin.health.ObservedQuorum.Member;
import io.tidemark.common.status.NodeStatusResponse;
import io.tidemark.common.status.OutOfSyncReplica;
import io.tidemark.common.status.StatusParts;
import io.tidemark.common.status.TroublePart;
import io.tidemark.common.status.TroubledPartition;
import io.tidemark.common.status.UnavailableBroker;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Builds observed clusters: three nodes in good order, of which a test then changes some. */
final class ClusterFixture {
    private static final long NOW_MS = 1_800_000_000_000L;
    private static final long UPTIME_MS = 7_200_000;

    private final Map<Integer, NodeStatusResponse.Builder> statuses = new TreeMap<>();
    private final Map<Integer, Map<Class<?>, Message.Builder>> parts = new TreeMap<>();
    private final Map<Integer, NotAnswered> dead = new TreeMap<>();
    private final Map<Integer, ObservedDirectory> directories = new TreeMap<>();
    private final Set<Integer> fenced = new java.util.TreeSet<>();
    private final List<ObservedPartition> partitions = new ArrayList<>();
    private final Map<String, Integer> minInsyncReplicas = new TreeMap<>();
    private List<ObservedFeature> features = List.of();
    private List<String> racks = List.of("", "", "");
    private ObservedQuorum quorum = new Led(1, List.of(voter(1, 0), voter(2, 0), voter(3, 0)), List.of());

    ClusterFixture() {
        for (int id = 1; id <= 3; id++) {
            statuses.put(id, NodeStatusResponse.newBuilder().setNodeId(id).setReady(true).setVersion("1.0")
                    .setWallClockMs(NOW_MS).setUptimeMs(UPTIME_MS));
            directories.put(id,
                    new ObservedDirectory("/data", 1_000_000_000_000L, 600_000_000_000L, null, Set.of()));
        }
    }

    static Member voter(int id, long silentMs) {
        return new Member(id, "host-" + id + ":9093", 0, silentMs);
    }

    /** Adds partitions of a topic with min.insync.replicas=2 on all three nodes. */
    ClusterFixture topic(String name, int count, int leader, Integer... isr) {
        minInsyncReplicas.put(name, 2);
        IntStream.range(0, count).forEach(
                each -> partitions
                        .add(new ObservedPartition(name, each, leader, List.of(1, 2, 3), List.of(isr))));
        return this;
    }

    ClusterFixture partition(ObservedPartition partition, int required) {
        minInsyncReplicas.put(partition.topic(), required);
        partitions.add(partition);
        return this;
    }

    /** The process of a node is gone, and the controllers have noticed. */
    ClusterFixture dead(int id, long sinceMs) {
        fenced.add(id);
        return refusing(id).unavailable(id, false, sinceMs);
    }

    /** A node accepts no connections. */
    ClusterFixture refusing(int id) {
        dead.put(id, new NotAnswered(Reason.REFUSED, "it accepts no connections"));
        return this;
    }

    ClusterFixture silent(int id) {
        dead.put(id, new NotAnswered(Reason.TIMED_OUT, "it did not answer in time"));
        return this;
    }

    /** The other nodes say that a broker is unavailable. */
    ClusterFixture unavailable(int id, boolean isStopping, long sinceMs) {
        statuses.keySet().forEach(other -> {
            if (other != id)
                part(other, TroublePart.newBuilder())
                        .addUnavailableBrokers(UnavailableBroker.newBuilder().setBrokerId(id)
                                .setInControlledShutdown(isStopping).setSinceMs(sinceMs));
        });
        return this;
    }

    /** A node says that a replica is out of sync. */
    ClusterFixture outOfSync(int reporter, String topic, int partition, OutOfSyncReplica replica) {
        part(reporter, TroublePart.newBuilder())
                .addTroubledPartitions(TroubledPartition.newBuilder().setTopic(topic).setPartition(partition)
                        .addOutOfSync(replica));
        return this;
    }

    NodeStatusResponse.Builder status(int id) {
        return java.util.Objects.requireNonNull(statuses.get(id));
    }

    /** Returns a part of a node's response, which is {@code empty} at first. */
    @SuppressWarnings("unchecked")
    <B extends Message.Builder> B part(int id, B empty) {
        return (B) parts.computeIfAbsent(id, _ -> new HashMap<>()).computeIfAbsent(empty.getClass(),
                _ -> empty);
    }

    private StatusParts response(int id) {
        StatusParts response = StatusParts.EMPTY.with(status(id).build());
        for (Message.Builder each : parts.getOrDefault(id, Map.of()).values())
            response = response.with(each.build());
        return response;
    }

    ClusterFixture directory(int id, ObservedDirectory directory) {
        directories.put(id, directory);
        return this;
    }

    /** Sets the rack of each node. */
    ClusterFixture racks(String... names) {
        racks = List.of(names);
        return this;
    }

    ClusterFixture quorum(ObservedQuorum other) {
        quorum = other;
        return this;
    }

    ClusterFixture feature(ObservedFeature feature) {
        features = List.of(feature);
        return this;
    }

    ObservedCluster build() {
        List<ObservedNode> nodes = statuses.entrySet().stream().map(each -> {
            NodeStatusResult result = dead.containsKey(each.getKey()) ? dead.get(each.getKey())
                    : new Answered(response(each.getKey()), NOW_MS - 5, NOW_MS + 5);
            return new ObservedNode(each.getKey(), "host-" + each.getKey() + ":9092",
                    racks.get(each.getKey() - 1),
                    fenced.contains(each.getKey()), result,
                    dead.containsKey(each.getKey()) ? List.of() : List.of(directories.get(each.getKey())),
                    Map.of());
        }).toList();
        return new ObservedCluster("id", nodes, quorum, partitions, minInsyncReplicas, features, List.of(),
                List.of());
    }

    List<HealthFinding> findings() {
        return ClusterDiagnosis.of(build()).findings();
    }
}
