package io.tidemark.cli.brokers;

import io.tidemark.common.admin.cluster.HiddenTopics;
import io.tidemark.common.admin.plan.BrokerStorage;
import io.tidemark.common.admin.plan.ObservedLayout;
import io.tidemark.common.admin.text.BrokerIdList;
import io.tidemark.common.status.HiddenReplicas;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.jspecify.annotations.Nullable;

/**
 * A broker in a list.
 *
 * @param node its address and rack; null if it is not registered
 * @param leaders how many partitions it leads
 * @param replicas how many replicas it holds, those included that it is getting
 * @param outOfSync its replicas that are not in sync, of the topics that the client may describe
 * @param hiddenOutOfSync how many of the other topics are not
 * @param storage its log directories; null if it did not answer
 */
record BrokerSummary(int id, @Nullable Node node, int leaders, int replicas, List<TopicPartition> outOfSync,
        int hiddenOutOfSync, @Nullable BrokerStorage storage, boolean isCordoned) {
    /** Whether a broker can serve clients. */
    enum State {
        RUNNING("running"), FENCED("not running"), UNREGISTERED("unregistered");

        private final String text;

        State(String text) {
            this.text = text;
        }

        String text() {
            return text;
        }
    }

    /** Counts for all brokers that are registered or hold replicas, ordered by id. */
    static List<BrokerSummary> of(ObservedLayout observed) {
        Map<Integer, Integer> leaders = new HashMap<>();
        Map<Integer, Integer> replicas = new HashMap<>();
        Map<Integer, List<TopicPartition>> outOfSync = new HashMap<>();
        for (TopicDescription topic : observed.topics()) {
            for (TopicPartitionInfo partition : topic.partitions()) {
                if (partition.leader() != null && !partition.leader().isEmpty())
                    leaders.merge(partition.leader().id(), 1, Integer::sum);
                List<Integer> inSync = BrokerIdList.of(partition.isr());
                for (Node replica : partition.replicas()) {
                    replicas.merge(replica.id(), 1, Integer::sum);
                    if (!inSync.contains(replica.id()))
                        outOfSync.computeIfAbsent(replica.id(), _ -> new ArrayList<>())
                                .add(new TopicPartition(topic.name(), partition.partition()));
                }
            }
        }
        HiddenTopics hidden = observed.hiddenTopics();
        for (HiddenReplicas each : hidden.counts().getBrokersList()) {
            leaders.merge(each.getBrokerId(), each.getLeaders(), Integer::sum);
            replicas.merge(each.getBrokerId(), each.getReplicas(), Integer::sum);
        }
        Map<Integer, Node> nodes = new HashMap<>();
        observed.nodes().forEach(each -> nodes.put(each.id(), each));
        TreeSet<Integer> ids = new TreeSet<>(nodes.keySet());
        ids.addAll(replicas.keySet());
        return ids.stream()
                .map(id -> new BrokerSummary(id, nodes.get(id), leaders.getOrDefault(id, 0),
                        replicas.getOrDefault(id, 0), outOfSync.getOrDefault(id, List.of()),
                        hidden.on(id).getOutOfSync(), observed.storage().get(id),
                        observed.placements().get(id).getCordoned()))
                .toList();
    }

    int outOfSyncCount() {
        return outOfSync.size() + hiddenOutOfSync;
    }

    State state() {
        if (node == null)
            return State.UNREGISTERED;
        return node.isFenced() ? State.FENCED : State.RUNNING;
    }

    @Nullable
    String rack() {
        return node == null ? null : node.rack();
    }

    @Nullable
    String address() {
        return node == null ? null : node.host() + ":" + node.port();
    }
}
