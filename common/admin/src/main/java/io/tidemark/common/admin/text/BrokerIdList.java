package io.tidemark.common.admin.text;

import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.kafka.common.Node;

/** Shows the ids of brokers, such as a partition's replicas. */
public final class BrokerIdList {
    private BrokerIdList() {}

    /** The ids with commas between. */
    public static String text(Collection<Integer> ids) {
        return ids.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    public static List<Integer> of(List<Node> nodes) {
        return nodes.stream().map(Node::id).toList();
    }
}
