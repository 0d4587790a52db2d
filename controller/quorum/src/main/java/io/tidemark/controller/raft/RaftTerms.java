package io.tidemark.controller.raft;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.rpc.RaftServerService;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import com.google.protobuf.Message;
import org.jspecify.annotations.Nullable;

/**
 * Ends a node's term, or returns its current term. JRaft has no method for either, but it handles requests for votes,
 * so these methods send it such requests in its own name. Both take the node's lock, so they must not run on a shard.
 */
final class RaftTerms {
    private RaftTerms() {}

    /**
     * Ends a term in which the node is the leader: by raft's rules a node that receives a request of a later term
     * steps down into that term. Has no effect on a node that is already in a later term, or that is shutting down.
     */
    static void endTerm(Node node, long term) {
        Message _ = handle(node, emptyLogRequest(node, term + 1).build());
    }

    /**
     * Returns the node's current term, from its response to a pre-vote of term 0, which has no effect; 0 for a node
     * that is shutting down.
     */
    static long currentTerm(Node node) {
        return handle(node,
                emptyLogRequest(node, 0).setPreVote(true).build()) instanceof RequestVoteResponse response
                        ? response.getTerm()
                        : 0;
    }

    /** Returns the node's response, or null if its log is closed already. */
    private static @Nullable Message handle(Node node, RequestVoteRequest request) {
        try {
            return request.getPreVote() ? handler(node).handlePreVoteRequest(request)
                    : handler(node).handleRequestVoteRequest(request);
        } catch (IllegalStateException closed) {
            // JRaft checks the node's state first, but closes the log without the node's lock.
            if (node.getNodeState().isActive())
                throw closed;
            return null;
        }
    }

    /** Creates a request for a vote that is never granted, because the candidate's log is empty. */
    private static RequestVoteRequest.Builder emptyLogRequest(Node node, long term) {
        String self = node.getNodeId().getPeerId().toString();
        return RequestVoteRequest.newBuilder().setGroupId(node.getGroupId()).setServerId(self).setPeerId(self)
                .setTerm(term).setLastLogTerm(0).setLastLogIndex(0).setPreVote(false);
    }

    private static RaftServerService handler(Node node) {
        if (!(node instanceof RaftServerService handler))
            throw new IllegalStateException("JRaft's node does not serve raft's calls");
        return handler;
    }
}
