package io.tidemark.common.admin.health;

import io.tidemark.common.admin.cluster.NodeStatusResult.NotAnswered;
import io.tidemark.common.admin.cluster.NodeStatusResult.Reason;
import io.tidemark.common.admin.health.BrokerState.SilenceCause;
import io.tidemark.common.status.NodeStatusResponse;
import io.tidemark.common.status.TroublePart;
import io.tidemark.common.status.UnavailableBroker;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Derives the condition of each broker from what it responded itself, from the metadata, and from what other nodes say
 * about it.
 */
public final class BrokerStates {
    private final Map<Integer, BrokerState> states = new TreeMap<>();

    private BrokerStates() {}

    public static BrokerStates of(ObservedCluster cluster) {
        Map<Integer, UnavailableBroker> unavailable = unavailable(cluster);
        BrokerStates states = new BrokerStates();
        for (ObservedNode node : cluster.nodes())
            states.states.put(node.id(), state(node, unavailable.get(node.id()), cluster));
        return states;
    }

    /** What the nodes say about unavailable brokers; of several answers, that of the node with the longest memory. */
    private static Map<Integer, UnavailableBroker> unavailable(ObservedCluster cluster) {
        Map<Integer, UnavailableBroker> unavailable = new HashMap<>();
        for (ObservedNode node : cluster.nodes()) {
            for (UnavailableBroker each : node.part(TroublePart.class).getUnavailableBrokersList())
                unavailable.merge(each.getBrokerId(), each,
                        (one, other) -> other.getSinceMs() > one.getSinceMs() ? other : one);
        }
        return unavailable;
    }

    private static BrokerState state(ObservedNode node, @Nullable UnavailableBroker unavailable,
            ObservedCluster cluster) {
        Long sinceMs = unavailable != null && unavailable.hasSinceMs() ? (Long) unavailable.getSinceMs()
                : null;
        boolean isFenced = node.isFenced() || unavailable != null;
        boolean isStopping = unavailable != null && unavailable.getInControlledShutdown();
        if (node.result() instanceof NotAnswered failure) {
            BrokerCondition condition = isFenced
                    ? isStopping ? BrokerCondition.STOPPED : BrokerCondition.DOWN
                    : cluster.isMetadataOld() || failure.reason() == Reason.REFUSED ? BrokerCondition.DOWN
                            : BrokerCondition.UNREACHABLE;
            return new BrokerState(node.id(), condition, sinceMs, failure.detail(),
                    silence(condition, failure.reason(), cluster.isStalledBroker(node.id())));
        }
        if (!isFenced)
            return new BrokerState(node.id(), BrokerCondition.SERVING, null, "");
        NodeStatusResponse status = node.status();
        if (status == null)
            return new BrokerState(node.id(), BrokerCondition.DOWN, sinceMs, "");
        return new BrokerState(node.id(),
                isStopping ? BrokerCondition.SHUTTING_DOWN : BrokerCondition.NOT_READY, sinceMs,
                String.join(" ", status.getNotReadyBecauseList()));
    }

    private static SilenceCause silence(BrokerCondition condition, Reason reason, boolean hasStalledDisk) {
        if (condition == BrokerCondition.STOPPED || reason == Reason.REFUSED || reason == Reason.UNKNOWN_HOST)
            return SilenceCause.NONE;
        if (hasStalledDisk)
            return SilenceCause.STALLED_DISK;
        return condition == BrokerCondition.DOWN ? SilenceCause.FROZEN_OR_CUT_OFF : SilenceCause.NONE;
    }

    /** The state of a broker, which need not exist. */
    public BrokerState get(int id) {
        BrokerState state = states.get(id);
        return state == null ? new BrokerState(id, BrokerCondition.UNREGISTERED, null, "") : state;
    }

    public Collection<BrokerState> all() {
        return states.values();
    }

    /** Returns whether a broker is known to be down. */
    boolean isDown(int id) {
        return switch (get(id).condition()) {
            case DOWN, STOPPED -> true;
            case SERVING, NOT_READY, SHUTTING_DOWN, UNREACHABLE, UNREGISTERED -> false;
        };
    }
}
