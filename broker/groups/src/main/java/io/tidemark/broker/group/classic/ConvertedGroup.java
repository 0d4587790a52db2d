package io.tidemark.broker.group.classic;

import io.tidemark.broker.group.state.StoredGroup;
import java.util.Map;
import java.util.Objects;

/**
 * A classic group with members on its way to the consumer protocol, or back.
 *
 * @param protocols all that each member supports, by member id; the stored group has only the selected one
 * @param isStable whether no rebalance is due or in progress
 */
public record ConvertedGroup(StoredGroup stored, Map<String, Protocols> protocols, boolean isStable) {
    public ConvertedGroup {
        protocols = Map.copyOf(protocols);
    }

    /** Returns the protocols that a member supports. */
    public Protocols protocols(String memberId) {
        return Objects.requireNonNull(protocols.get(memberId), memberId);
    }

    /** Returns the same group, whose members must join again. */
    public ConvertedGroup rebalancing() {
        return new ConvertedGroup(stored, protocols, false);
    }
}
