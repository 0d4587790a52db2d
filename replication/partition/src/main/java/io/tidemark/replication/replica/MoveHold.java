package io.tidemark.replication.replica;

import io.tidemark.replication.request.ProduceRequest;
import io.tidemark.replication.request.ProduceResult;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;

/**
 * Keeps a log unchanged while the rest of it is copied and the copy replaces it. Meanwhile no flush runs, produced
 * batches are parked, and the replica is not truncated, fetched for or assigned a new role. Owned by the shard.
 */
final class MoveHold {
    private final LocalReplica local;
    private final LogJobs.Owner owner;
    private final int maxParked;
    private final List<ProduceRequest> parked = new ArrayList<>(0);
    private boolean isActive;

    MoveHold(LocalReplica local, LogJobs.Owner owner, int maxParked) {
        this.local = local;
        this.owner = owner;
        this.maxParked = maxParked;
    }

    boolean isActive() {
        return isActive;
    }

    /** Writes the staged batches and holds the log. Returns false, without a hold, if the log is offline then. */
    boolean begin() {
        owner.endTurn();
        isActive = !local.log().isOffline();
        return isActive;
    }

    void park(ProduceRequest request) {
        if (parked.size() < maxParked)
            parked.add(request);
        else
            request.refuse(ProduceResult.failed(Errors.REQUEST_TIMED_OUT));
    }

    /** Ends the hold, if there is one, and appends the parked batches, or refuses them if the replica has stopped. */
    void end(boolean isStopped) {
        if (!isActive)
            return;
        isActive = false;
        local.log().release();
        if (isStopped) {
            parked.forEach(each -> each.refuse(ProduceResult.failed(Errors.NOT_LEADER_OR_FOLLOWER)));
            parked.clear();
            return;
        }
        local.resumeFlushes();
        List<ProduceRequest> waited = List.copyOf(parked);
        parked.clear();
        owner.resume();
        waited.forEach(owner::append);
    }
}
