package io.tidemark.controller.raft;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.entity.Task;
import com.google.protobuf.ByteString;
import io.tidemark.common.port.Shard;
import io.tidemark.controller.active.MetadataQuorum;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Implements the controller's quorum with JRaft. A proposal is put into JRaft's queue, or fails when that is full;
 * calls that take one of JRaft's locks are made by a worker. Confined to the controller's shard.
 */
final class RaftQuorum implements MetadataQuorum {
    private static final Logger LOG = LoggerFactory.getLogger(RaftQuorum.class);

    private static final long RETRY_MS = 50;
    private static final int NO_TERM = 0;

    private final Node node;
    private final Shard shard;
    private final Executor workers;
    private final QuorumEventQueue events;
    private final Resignation resignation;
    private final CommitLatency latency;
    private int resignedTerm = NO_TERM;

    RaftQuorum(Node node, Shard shard, Executor workers, QuorumEventQueue events, Resignation resignation,
            CommitLatency latency) {
        this.node = node;
        this.shard = shard;
        this.workers = workers;
        this.events = events;
        this.resignation = resignation;
        this.latency = latency;
    }

    /**
     * Proposes an entry. JRaft compares the terms under its lock, so an entry of an old term is never appended in a
     * newer one.
     */
    @Override
    public void propose(int term, ByteString batch) {
        shard.requireOwner(this);
        if (batch.size() > MAX_ENTRY_BYTES)
            throw new IllegalArgumentException(
                    "an entry of " + batch.size() + " bytes, more than " + MAX_ENTRY_BYTES);
        if (events.isClosing())
            return;
        Proposal proposal = new Proposal(term, batch, events, latency);
        Task task = new Task(batch.asReadOnlyByteBuffer(), proposal);
        task.setExpectedTerm(term);
        try {
            node.apply(task);
        } catch (IllegalStateException shuttingDown) {
            // JRaft has already called the proposal's closure with this failure.
            LOG.debug("Dropped a late proposal", shuttingDown);
        }
    }

    /**
     * Transfers leadership to the voter with the longest log. The term is ended instead when no voter can take over,
     * or when an earlier transfer in the same term has failed.
     */
    @Override
    public void resign(int term, String why) {
        shard.requireOwner(this);
        boolean again = term == resignedTerm;
        resignedTerm = term;
        LOG.info("Resigning as the active controller of epoch {}: {}", term, why);
        resign(term, again);
    }

    private void resign(int term, boolean again) {
        try {
            workers.execute(() -> resignation.resign(term, again));
        } catch (RejectedExecutionException full) {
            shard.schedule(RETRY_MS, () -> resign(term, again));
        }
    }
}
