package io.tidemark.controller.rpc;

import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;

/** Decides about requests for this node's vote before JRaft does. Called by workers; must not block. */
public interface VoteGuard {
    /** Refuses no request. */
    VoteGuard NONE = new VoteGuard() {
        @Override
        public boolean refuses(RequestVoteRequest request) {
            return false;
        }

        @Override
        public boolean isVoting() {
            return false;
        }

        @Override
        public Runnable onVoteRequest(RequestVoteRequest request) {
            return () -> {};
        }

        @Override
        public void onPreVoteGranted() {}

        @Override
        public void onVoted() {}
    };

    /**
     * Whether to refuse a vote or a pre-vote regardless of JRaft's decision. JRaft then also ignores the term of the
     * request.
     */
    boolean refuses(RequestVoteRequest request);

    /** Whether this node takes part in an election that is waiting for a disk; it grants no pre-vote then. */
    boolean isVoting();

    /**
     * Called before JRaft handles a request for a vote, not a mere pre-vote.
     *
     * @return runs when the request has been handled
     */
    Runnable onVoteRequest(RequestVoteRequest request);

    /** Called when this node has granted a pre-vote to a candidate, which may ask for the vote next. */
    void onPreVoteGranted();

    /** Called when this node has granted a vote, not a mere pre-vote, to a candidate. */
    void onVoted();
}
