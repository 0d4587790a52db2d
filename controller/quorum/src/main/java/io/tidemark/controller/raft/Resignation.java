package io.tidemark.controller.raft;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.rpc.RaftServerService;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import com.google.protobuf.Message;
import java.util.List;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives up a node's leadership: transfers it to the voter with the longest log, or ends the term when no voter can
 * take over. Takes the node's lock, so it must be called by workers.
 *
 * @param leadingTerm the term in which the node is the leader according to its state machine, or 0; called on any
 *     thread
 */
record Resignation(Node node, IntSupplier leadingTerm) {
    private static final Logger LOG = LoggerFactory.getLogger(Resignation.class);

    /**
     * Gives up leadership, if the node has it. The node may be the leader for JRaft alone: while the state machine is
     * blocked, the shard is not notified, and JRaft, which waits for the state machine, cannot transfer leadership
     * either.
     */
    void resign() {
        int term = leadingTerm.getAsInt();
        if (term != 0) {
            resign(term, false);
        } else if (node.isLeader(false)) {
            LOG.info("Resigning before leadership has started");
            endTerm(node, currentTerm(node));
        }
    }

    /**
     * Selects the target of a transfer. JRaft selects the voter with the longest log, even if its process has just
     * ended, and waits for it until it times out. Therefore a connected voter is named here when another one is not connected.
     */
    static PeerId transferTarget(Node node) {
        PeerId self = node.getNodeId().getPeerId();
        try {
            List<PeerId> others = node.listPeers().stream().filter(each -> !each.equals(self)).toList();
            List<PeerId> connected = others.stream()
                    .filter(each -> VoterConnections.isConnected(node, each.getEndpoint())).toList();
            return connected.isEmpty() || connected.size() == others.size() ? PeerId.ANY_PEER
                    : connected.getFirst();
        } catch (IllegalStateException leadsNoLonger) {
            return PeerId.ANY_PEER;
        }
    }

    /** Whether the node is the leader or is becoming it. */
    boolean isLeader() {
        return leadingTerm.getAsInt() != 0 || node.isLeader(false);
    }

    /**
     * Gives up the leadership of a term, if the node has it.
     *
     * @param noHandOver whether to end the term without a transfer
     */
    void resign(int term, boolean noHandOver) {
        if (leadingTerm.getAsInt() != term)
            return;
        Status transfer = noHandOver ? new Status(-1, "the previous transfer failed")
                : node.transferLeadershipTo(transferTarget(node));
        if (transfer.isOk())
            return;
        LOG.info("Stepping down from epoch {} without a leadership transfer: {}", term,
                transfer.getErrorMsg());
        endTerm(node, term);
    }

    // ---- terms
    // JRaft has no method that ends or returns a term, but it handles requests for votes, so these methods send it such
    // requests in its own name.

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
