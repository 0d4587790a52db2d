package io.tidemark.controller.raft;

import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import io.tidemark.controller.rpc.VoteGuard;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Keeps a leader that has a majority (Ongaro's thesis, 4.2.3 and 9.6). JRaft refuses pre-votes, too, but it forgets
 * the leader between its own rare heartbeats, and a leader grants one itself when it has had no response from any
 * follower for a moment. Here a leader refuses as long as it leads: one without a majority steps down by itself.
 *
 * <p>A voter's request for an actual vote is left to JRaft: either a majority has granted the pre-vote before or the
 * leader is transferring its leadership, and the candidate's term has begun anyway. Called by workers.
 *
 * @param leads whether this node is the leader or is transferring its leadership; called on any thread
 * @param storage receives each request for a vote before JRaft does
 */
record LeaderStickiness(BooleanSupplier leads, ElectionTimers timers, ElectionOrder order,
        Consumer<RequestVoteRequest> storage) implements VoteGuard {
    @Override
    public boolean refuses(RequestVoteRequest request) {
        boolean hasLeader = leads.getAsBoolean() || timers.hasLeader();
        return hasLeader && (request.getPreVote() || isRemoved(request.getServerId()));
    }

    /** A removed node may not know that it was removed. No leader sends anything to it, so its term is irrelevant. */
    private boolean isRemoved(String candidate) {
        PeerId peer = new PeerId();
        return peer.parse(candidate) && !order.mayBeVoter(peer.getIdx());
    }

    @Override
    public boolean isVoting() {
        return timers.votes().isUnderWay();
    }

    @Override
    public Runnable onVoteRequest(RequestVoteRequest request) {
        storage.accept(request);
        return timers.votes().beginLocalStep();
    }

    @Override
    public void onPreVoteGranted() {
        timers.onPreVoteGranted();
    }

    @Override
    public void onVoted() {
        timers.onVoted();
    }
}
