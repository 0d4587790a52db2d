package io.tidemark.replication.partition;

import io.tidemark.replication.request.PendingFetch;
import java.util.ArrayList;
import java.util.List;

/** The fetches that wait for one partition; bounded. Owned by the shard. */
final class PendingFetches {
    private final List<PendingFetch> waiting = new ArrayList<>(0);
    private final int max;

    PendingFetches(int max) {
        this.max = max;
    }

    /**
     * Adds a fetch.
     *
     * @return false if the limit is reached
     */
    boolean add(PendingFetch pendingFetch) {
        return waiting.size() < max && waiting.add(pendingFetch);
    }

    void remove(PendingFetch pendingFetch) {
        waiting.remove(pendingFetch);
    }

    void wake() {
        for (int i = 0; i < waiting.size(); i++) waiting.get(i).wake();
    }
}
