package io.tidemark.common.admin.cluster;

import io.tidemark.common.admin.CommandException;
import io.tidemark.common.admin.cluster.NodeStatusResult.Answered;
import io.tidemark.common.status.BalancePart;
import io.tidemark.common.status.BrokerPlacement;
import io.tidemark.common.status.StatusParts;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.Node;

/**
 * How many replicas the brokers have, also of topics that the client may not describe, and which are cordoned.
 *
 * @param statuses those of the brokers that responded
 */
public record BrokerPlacements(List<StatusParts> statuses) {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** Asks those of the brokers that are running. */
    public static BrokerPlacements read(ClusterClient client, Collection<Node> brokers)
            throws CommandException {
        return of(client.nodeStatusClient().ask(brokers.stream().filter(each -> !each.isFenced()).toList(),
                HiddenTopics.request(true).setIncludePlacements(true).build(), TIMEOUT).values());
    }

    public static BrokerPlacements of(Collection<NodeStatusResult> results) {
        return new BrokerPlacements(results.stream().filter(Answered.class::isInstance)
                .map(each -> ((Answered) each).parts()).toList());
    }

    /** Whether all brokers that responded have reported placements. Apache Kafka's do not respond. */
    public boolean isSupported() {
        return !statuses.isEmpty() && statuses.stream().allMatch(each -> !all(each).isEmpty());
    }

    /** Returns the topics that the client may not describe; none if the request has not asked for them. */
    public HiddenTopics hiddenTopics() {
        return HiddenTopics.in(statuses);
    }

    public boolean hasResponded(int id) {
        return statuses.stream().anyMatch(each -> each.node().getNodeId() == id);
    }

    /** Returns what a broker reports of itself, or else what the newest metadata has; empty for an unknown broker. */
    public Optional<BrokerPlacement> find(int id) {
        return statuses.stream().filter(each -> !all(each).isEmpty())
                .max(Comparator.comparing((StatusParts each) -> each.node().getNodeId() == id)
                        .thenComparingLong(each -> each.node().getMetadataOffset()))
                .flatMap(each -> in(each, id));
    }

    /** As {@link #find}, with no replicas and no cordon for an unknown broker. */
    public BrokerPlacement get(int id) {
        return find(id).orElse(BrokerPlacement.getDefaultInstance());
    }

    public Stream<Integer> drainedAutomatically() {
        return statuses.stream().flatMap(each -> all(each).stream())
                .filter(BrokerPlacement::getDrainedAutomatically).map(BrokerPlacement::getBrokerId)
                .distinct();
    }

    /** Whether all responses agree on a fact about a broker. */
    public boolean agree(int id, Predicate<BrokerPlacement> fact) {
        return statuses.stream().flatMap(each -> in(each, id).stream()).allMatch(fact);
    }

    /** Whether a broker was drained by a command, and has been restarted since. Plans use it again. */
    public boolean isBackFromMaintenance(int id) {
        BrokerPlacement broker = get(id);
        return broker.getCordonedSinceStart() && broker.getReplicas() == 0
                && !broker.getDrainedAutomatically();
    }

    private static Optional<BrokerPlacement> in(StatusParts status, int id) {
        return all(status).stream().filter(each -> each.getBrokerId() == id).findFirst();
    }

    private static List<BrokerPlacement> all(StatusParts status) {
        return status.get(BalancePart.class).getPlacementsList();
    }
}
