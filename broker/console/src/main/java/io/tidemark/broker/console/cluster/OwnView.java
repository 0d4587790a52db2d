package io.tidemark.broker.console.cluster;

import io.tidemark.broker.console.web.Visit;
import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.MetadataFreshness;
import io.tidemark.common.status.BalancePart;
import io.tidemark.common.status.NodeStatusRequest;
import io.tidemark.common.status.NodeStatusResponse;
import io.tidemark.common.status.StatusParts;
import io.tidemark.common.status.TroublePart;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.common.Node;

/** The brokers as the serving node sees them. */
public record OwnView(List<Node> brokers, NodeStatusResponse status, TroublePart trouble,
        BalancePart balance) {
    static OwnView read(Visit visit) throws CommandException {
        StatusParts parts = visit.ownStatus(NodeStatusRequest.newBuilder().setIncludeCluster(true));
        Collection<Node> brokers = visit.cluster().await(visit.cluster().admin()
                .describeCluster(new DescribeClusterOptions().includeFencedBrokers(true)).nodes());
        return new OwnView(brokers.stream().sorted(Comparator.comparingInt(Node::id)).toList(),
                parts.node(), parts.get(TroublePart.class), parts.get(BalancePart.class));
    }

    public boolean isAvailable(int broker) {
        return trouble.getUnavailableBrokersList().stream().noneMatch(each -> each.getBrokerId() == broker);
    }

    public boolean hasLostControllers() {
        return MetadataFreshness.hasLostControllers(status);
    }

    /** Returns a text that changes when the diagnosis is certainly out of date. */
    public String fingerprint() {
        return Integer
                .toHexString(Objects.hash(brokers.stream().map(Node::id).filter(this::isAvailable).toList(),
                        hasLostControllers(), trouble.getTroubledPartitionCount() > 0));
    }
}
