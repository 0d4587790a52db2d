package io.tidemark.broker.share.session;

import io.tidemark.broker.share.SharePartitionId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The partitions that a share consumer reads from this broker. Its size is limited by the partitions of the
 * cluster, and a number of unknown ones that ShareFetch limits. Owned by the shard of its connection.
 */
public final class ShareSession {
    private final long id;
    private final String groupId;
    private final Set<SharePartitionId> partitions = new LinkedHashSet<>();
    private int nextEpoch = 1;
    private int fetches;
    private boolean isEnded;
    private boolean expectsLastDelivery;

    ShareSession(long id, String groupId) {
        this.id = id;
        this.groupId = groupId;
    }

    /** Returns the number under which the share partitions know it. */
    public long id() {
        return id;
    }

    public String groupId() {
        return groupId;
    }

    /** Returns whether a request has the next epoch, and if so, expects the one after it from then on. */
    boolean acceptEpoch(int epoch) {
        if (epoch != nextEpoch)
            return false;
        nextEpoch = nextEpoch == Integer.MAX_VALUE ? 1 : nextEpoch + 1;
        return true;
    }

    void end() {
        isEnded = true;
    }

    /** Whether its records were released. It must take no others: nobody could acknowledge them. */
    boolean isEnded() {
        return isEnded;
    }

    /** Whether a last delivery was due at its latest fetch, so that it may hold one or have to wait for one. */
    boolean expectsLastDelivery() {
        return expectsLastDelivery;
    }

    void expectLastDelivery(boolean isExpected) {
        expectsLastDelivery = isExpected;
    }

    public void add(SharePartitionId partition) {
        partitions.add(partition);
    }

    public void remove(SharePartitionId partition) {
        partitions.remove(partition);
    }

    /** Returns all partitions, each time beginning with another one, so that none is starved. */
    public List<SharePartitionId> inTurn() {
        List<SharePartitionId> all = new ArrayList<>(partitions);
        if (!all.isEmpty())
            Collections.rotate(all, -(Math.floorMod(fetches++, all.size())));
        return all;
    }
}
