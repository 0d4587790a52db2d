package io.tidemark.controller.raft;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.entity.LeaderChangeContext;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.error.RaftException;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.ContradictingRecord;
import io.tidemark.common.metadata.image.KnownFeatures;
import io.tidemark.common.metadata.image.ReplayedBatch;
import io.tidemark.common.metadata.record.MetadataBatch;
import io.tidemark.common.port.FaultHandler;
import io.tidemark.controller.active.QuorumListener;
import io.tidemark.controller.active.QuorumListener.Committed;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The raft state machine: replays committed entries into the image and passes them to the shard. JRaft does not pass
 * its own entries to the state machine; they are reported together with the next entry, so that offsets have no gap.
 * Offset 0, which does not exist in the log, counts as one of raft's own.
 *
 * <p>Runs on JRaft's single thread for the state machine, and blocks only in the {@link QuorumEventQueue}. It calls no
 * method of JRaft's node: that may need a lock whose owner is waiting for this thread.
 */
final class MetadataStateMachine extends StateMachineAdapter {
    /** The weight of entries at which they are passed to the shard as one list. */
    private static final int LIST_WEIGHT = QuorumEventQueue.MAX_WAITING_BYTES / 8;

    private static final int NO_TERM = 0;

    private final QuorumEventQueue events;
    private final FaultHandler faults;
    private final SnapshotGenerator snapshotGenerator;
    private final Runnable onLeading;
    private final ElectionOrder order;
    private final VoterConnections connections;
    private final LeadershipLog leadershipLog;
    private ClusterImage image = ClusterImage.EMPTY;
    private List<Committed> pending = new ArrayList<>();
    private int pendingWeight;
    private volatile int leadingTerm = NO_TERM;

    /**
     * Whether an error is a broken invariant. Before the start has completed it is a refusal to start; during the stop
     * it is ignored.
     */
    private volatile boolean isRunning;

    /** The first error before the start had completed. */
    private volatile @Nullable String refusal;

    /** @param onLeading runs when this node becomes the leader, before the shard is notified; must not block */
    MetadataStateMachine(QuorumEventQueue events, FaultHandler faults, SnapshotGenerator snapshotGenerator,
            Runnable onLeading, ElectionOrder order, VoterConnections connections) {
        this.order = order;
        leadershipLog = new LeadershipLog(order.nodeId(), (ms, task) -> {
            ScheduledFuture<?> _ = SharedRaftTimers.scheduler().schedule(task, ms, TimeUnit.MILLISECONDS);
        });
        this.connections = connections;
        this.onLeading = onLeading;
        this.events = events;
        this.faults = faults;
        this.snapshotGenerator = snapshotGenerator;
    }

    // ---- entries

    @Override
    public void onApply(Iterator entries) {
        int bytes = 0;
        for (; entries.hasNext(); entries.next()) {
            ByteString entry = bytes(entries);
            bytes += entry.size();
            apply(entries.getIndex(), entry);
        }
        passPending();
        updateVoters();
        snapshotGenerator.onApplied(bytes);
    }

    /**
     * Copies the entry. The buffer belongs to the log: if its position moved, followers would be sent an empty entry.
     */
    private static ByteString bytes(Iterator entries) {
        if (entries.done() instanceof Proposal proposal) {
            proposal.committed();
            return proposal.bytes();
        }
        ByteBuffer data = entries.getData();
        return ByteString.copyFrom(data.duplicate());
    }

    private void apply(long offset, ByteString bytes) {
        while (image.endOffset() < offset) skipRaftEntry();
        if (image.endOffset() > offset)
            throw faults
                    .handleFault("Raft applies offset %d, but the image is at %d already".formatted(offset,
                            image.endOffset()), null);
        MetadataBatch batch = parse(offset, bytes);
        ReplayedBatch replayed = replay(offset, batch);
        Optional<String> unsupported = missingLevel(replayed.after());
        if (unsupported.isPresent())
            throw faults.handleFault(unsupported.get(), null);
        int moreVoters = replayed.after().quorum().voters().size() - image.quorum().voters().size();
        if (moreVoters != 0)
            snapshotGenerator.onVotersChanged(moreVoters < 0);
        image = replayed.after();
        add(new Committed(offset, bytes, batch, replayed));
    }

    private Optional<String> missingLevel(ClusterImage next) {
        return KnownFeatures.refusalOfController(order.nodeId(), KnownFeatures.ALL, next);
    }

    /** Advances the offset over one of raft's own entries. */
    private void skipRaftEntry() {
        long offset = image.endOffset();
        ReplayedBatch skipped = new ReplayedBatch(image.replay(List.of(), offset + 1), true);
        image = skipped.after();
        add(new Committed(offset, ByteString.EMPTY, null, skipped));
    }

    private MetadataBatch parse(long offset, ByteString bytes) {
        try {
            return MetadataBatch.parseFrom(bytes);
        } catch (InvalidProtocolBufferException e) {
            throw faults.handleFault("The committed entry at offset " + offset + " is not a record batch",
                    e);
        }
    }

    private ReplayedBatch replay(long offset, MetadataBatch batch) {
        try {
            return image.replay(batch, offset + 1);
        } catch (ContradictingRecord e) {
            throw faults.handleFault(
                    "The committed entry at offset " + offset + " contradicts the image before it",
                    e);
        }
    }

    private void add(Committed committed) {
        int weight = QuorumEventQueue.weight(committed.bytes().size());
        if (!pending.isEmpty()
                && (pendingWeight >= LIST_WEIGHT || events.isFullFor(pendingWeight + weight)))
            passPending();
        pending.add(committed);
        pendingWeight += weight;
    }

    private void passPending() {
        if (pending.isEmpty())
            return;
        List<Committed> entries = pending;
        int weight = pendingWeight;
        pending = new ArrayList<>();
        pendingWeight = 0;
        events.publishCommitted(entries, weight);
    }

    private void updateVoters() {
        order.onImage(image);
        connections.onImage(image);
    }

    // ---- leadership

    @Override
    public void onLeaderStart(long term) {
        int epoch = Math.toIntExact(term);
        leadingTerm = epoch;
        leadershipLog.onLeaderStart();
        order.onLeading();
        onLeading.run();
        events.publish(to -> to.onLeaderStart(epoch));
    }

    @Override
    public void onLeaderStop(Status status) {
        if (leadingTerm != NO_TERM)
            leadershipLog.onLeaderStop(leadingTerm, status);
        leadingTerm = NO_TERM;
        events.publish(QuorumListener::onLeaderStop);
    }

    @Override
    public void onStartFollowing(LeaderChangeContext context) {
        leadershipLog.onStartFollowing(context);
        order.onFollowing(context.getLeaderId(), context.getTerm());
    }

    @Override
    public void onStopFollowing(LeaderChangeContext context) {
        leadershipLog.onStopFollowing(context);
        order.onNoLeader();
    }

    @Override
    public void onConfigurationCommitted(Configuration configuration) {
        leadershipLog.onConfigurationCommitted(configuration);
        connections.onConfiguration(configuration);
    }

    /** The term in which this node is the leader, or 0. Callable on any thread. */
    int leadingTerm() {
        return leadingTerm;
    }

    // ---- snapshots

    @Override
    public void onSnapshotSave(SnapshotWriter writer, Closure done) {
        snapshotGenerator.save(image, writer, done);
    }

    /** Loads a snapshot. The entries between the image's end and the snapshot's end are raft's own. */
    @Override
    public boolean onSnapshotLoad(SnapshotReader reader) {
        try {
            SnapshotMeta meta = reader.load();
            long endOffset = meta.getLastIncludedIndex() + 1;
            ClusterImage loaded = snapshotGenerator.load(reader.getPath());
            if (loaded.endOffset() > endOffset)
                throw new RaftRefused("the image ends at offset %d, behind the snapshot's end at %d"
                        .formatted(loaded.endOffset(), endOffset));
            image = loaded.replay(List.of(), endOffset).after();
        } catch (RaftRefused e) {
            refuse("The snapshot in " + reader.getPath() + " cannot be used: " + e.getMessage()
                    + "; remove this voter from the quorum, and add it again with an empty directory.");
            return false;
        }
        // JRaft closes the reader of the start, but not that of a leader's snapshot, which would stay on disk.
        if (isRunning)
            reader.shutdown();
        Optional<String> unsupported = missingLevel(image);
        if (unsupported.isPresent()) {
            refuse(unsupported.get());
            return false;
        }
        ClusterImage snapshot = image;
        updateVoters();
        events.publish(to -> to.onSnapshot(snapshot));
        return true;
    }

    // ---- errors

    /** Called when JRaft has stopped this node because of an error. */
    @Override
    public void onError(RaftException error) {
        refuse("Fatal error in the raft node: " + error);
    }

    private void refuse(String why) {
        if (isRunning)
            throw faults.handleFault(why, null);
        if (refusal == null)
            refusal = why;
    }

    /**
     * The reason why the node could not start, if it was found here. JRaft may report further errors of the same cause
     * later.
     */
    @Nullable
    String refusal() {
        return refusal;
    }

    /** Called after the start: from now on errors are broken invariants. */
    void onStarted() {
        isRunning = true;
    }

    /** Called when the node stops, perhaps because its disk has failed: then JRaft's last write fails as well. */
    void onStopping() {
        leadershipLog.onStopping();
        isRunning = false;
    }
}
