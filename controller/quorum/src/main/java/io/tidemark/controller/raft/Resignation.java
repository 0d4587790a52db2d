package io.tidemark.controller.raft;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.entity.PeerId;
import java.util.List;
import java.util.function.IntSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives up a node's leadership: transfers it to the voter with the longest log, or ends the term when no voter can
 * take over. Takes the node's lock, so it must be called by workers.
 */
final class Resignation {
    private static final Logger LOG = LoggerFactory.getLogger(Resignation.class);

    private final Node node;
    private final IntSupplier leadingTerm;

    /**
     * @param leadingTerm the term in which the node is the leader according to its state machine, or 0; called on any
     *     thread
     */
    Resignation(Node node, IntSupplier leadingTerm) {
        this.node = node;
        this.leadingTerm = leadingTerm;
    }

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
            RaftTerms.endTerm(node, RaftTerms.currentTerm(node));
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
        RaftTerms.endTerm(node, term);
    }
}
