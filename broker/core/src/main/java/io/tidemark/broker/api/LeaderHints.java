package io.tidemark.broker.api;

import io.tidemark.common.metadata.image.BrokerImage;
import io.tidemark.common.metadata.image.PartitionImage;
import io.tidemark.common.metadata.record.Listener;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The current leaders of partitions that a client has sent to the wrong broker, as far as this broker knows, with
 * their addresses (KIP-951). One instance for each response; not thread-safe.
 */
public final class LeaderHints {
    /**
     * The address of a leader.
     *
     * @param nodeId of the leader
     * @param address for the client's listener
     * @param rack of the leader, or empty
     */
    public record Endpoint(int nodeId, Listener address, String rack) {}

    private final ClusterView view;
    private Map<Integer, Endpoint> endpoints = Collections.emptyMap();

    public LeaderHints(ClusterView view) {
        this.view = view;
    }

    /** Adds the address of the partition's leader. */
    public void add(PartitionImage partition) {
        BrokerImage leader = view.image().brokers().broker(partition.leader());
        if (leader == null)
            return;
        if (endpoints.isEmpty())
            endpoints = new TreeMap<>();
        view.endpoint(leader.id()).ifPresent(address -> endpoints.put(leader.id(),
                new Endpoint(leader.id(), address, leader.rack().orElse(""))));
    }

    /** Returns the addresses of all leaders that were added, in the order of their ids. */
    public Iterable<Endpoint> endpoints() {
        return endpoints.values();
    }
}
