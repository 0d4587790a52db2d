package io.tidemark.common.admin.health;

import com.google.protobuf.Message;
import io.tidemark.common.admin.cluster.NodeStatusResult;
import io.tidemark.common.admin.cluster.NodeStatusResult.Answered;
import io.tidemark.common.status.NodeStatusResponse;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.jspecify.annotations.Nullable;

/**
 * A broker as the metadata describes it, and what it responded itself.
 *
 * @param address its address for clients, {@code host:port}
 * @param rack its {@code broker.rack}; empty if it has none
 * @param isFenced whether the controllers keep clients away from it
 * @param result the outcome of the request for its status
 * @param directories its log directories; empty if they were not read
 * @param settings those of its configs that should be equal on all brokers, by name; empty if they were not read
 */
public record ObservedNode(int id, String address, String rack, boolean isFenced, NodeStatusResult result,
        List<ObservedDirectory> directories, Map<String, ConfigEntry> settings) {
    public ObservedNode {
        directories = List.copyOf(directories);
        settings = Map.copyOf(settings);
    }

    /** Its own status; null if it did not respond or does not know the request. */
    public @Nullable NodeStatusResponse status() {
        return result instanceof Answered answered ? answered.status() : null;
    }

    /** Returns a part of its response, which reports nothing if the node did not answer. */
    <P extends Message> P part(Class<P> type) {
        return result.part(type);
    }
}
