package io.tidemark.controller.client;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Chooses among the addresses at which a node may be: the first one that has not failed, and when all have failed, the
 * first one again. So an address that works is kept. Safe on any thread.
 *
 * @param <A> the type of an address
 */
public final class AddressRotation<A> {
    private final Map<Integer, Set<A>> failed = new ConcurrentHashMap<>();

    /**
     * Returns the address for the next attempt; empty if there is no candidate.
     *
     * @param candidates the most likely one first
     */
    public Optional<A> next(int nodeId, List<A> candidates) {
        Set<A> skipped = failed.getOrDefault(nodeId, Set.of());
        Optional<A> untried = candidates.stream().filter(each -> !skipped.contains(each)).findFirst();
        if (untried.isPresent())
            return untried;
        reset(nodeId);
        return candidates.stream().findFirst();
    }

    /** Skips an address until the node's others have failed too. */
    public void onFailed(int nodeId, A address) {
        failed.computeIfAbsent(nodeId, _ -> ConcurrentHashMap.newKeySet()).add(address);
    }

    /** Begins with the most likely address again. */
    public void reset(int nodeId) {
        failed.remove(nodeId);
    }
}
