package io.tidemark.cli.elect;

import io.tidemark.common.admin.plan.BrokerStorage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;

/** A partition that may need another leader. */
record Candidate(TopicPartition partition, TopicPartitionInfo info) {
    private static final int NO_LEADER = -1;

    /** Returns all partitions of some topics, by topic and number. */
    static List<Candidate> of(Collection<TopicDescription> topics) {
        List<Candidate> all = new ArrayList<>();
        topics.stream().sorted(Comparator.comparing(TopicDescription::name))
                .forEach(topic -> topic.partitions().forEach(each -> all
                        .add(new Candidate(new TopicPartition(topic.name(), each.partition()), each))));
        return all;
    }

    int leader() {
        return hasLeader() ? info.leader().id() : NO_LEADER;
    }

    boolean hasLeader() {
        return info.leader() != null && !info.leader().isEmpty();
    }

    /** The first replica, which leads unless it is out of sync. */
    int preferred() {
        return info.replicas().getFirst().id();
    }

    boolean isPreferredInSync() {
        return info.isr().stream().anyMatch(node -> node.id() == preferred());
    }

    /** The brokers that have all acknowledged records: those in the ISR, and the eligible leader replicas. */
    Set<Integer> complete() {
        Set<Integer> complete = new LinkedHashSet<>();
        info.isr().stream().map(Node::id).forEach(complete::add);
        if (info.elr() != null)
            info.elr().stream().map(Node::id).forEach(complete::add);
        return complete;
    }

    /** The bytes of its replicas on some brokers, by broker. */
    Map<Integer, Long> sizesIn(Map<Integer, BrokerStorage> storage) {
        Map<Integer, Long> sizes = new TreeMap<>();
        storage.forEach((broker, stored) -> {
            if (info.replicas().stream().anyMatch(node -> node.id() == broker))
                sizes.put(broker, stored.size(partition));
        });
        return sizes;
    }
}
