package io.tidemark.controller.raft;

import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.NodeManager;
import com.alipay.sofa.jraft.RaftServiceFactory;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.core.State;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.ApplyTaskMode;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.util.concurrent.DefaultFixedThreadsExecutorGroupFactory;
import com.alipay.sofa.jraft.util.concurrent.FixedThreadsExecutorGroup;
import io.tidemark.common.config.Voter;
import io.tidemark.common.metrics.MetricSource;
import io.tidemark.controller.active.MetadataQuorum;
import io.tidemark.controller.active.QuorumListener;
import io.tidemark.controller.inspect.MetadataDirectory;
import io.tidemark.controller.membership.QuorumMembers;
import io.tidemark.controller.rpc.RaftNodeOptions;
import io.tidemark.controller.rpc.TcpPortProbe;
import io.tidemark.controller.storage.RaftStorage;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node of the quorum, from its start to its end. Starting and closing block, so they must not run on a shard; events
 * are passed to the {@link QuorumListener} on the controller's shard, beginning with the start.
 */
public final class RaftNode implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RaftNode.class);

    /** The maximum number of entries that JRaft sends or applies at once. */
    private static final int APPLY_BATCH = 64;

    /** The time limit of a leadership transfer. */
    private static final int TRANSFER_TIMEOUT_MS = 1_000;

    private static final int SEND_QUEUE = 4096;
    /** The size of JRaft's pool. JRaft keeps a third of the threads alive, which is none of two. */
    private static final int RPC_THREADS = 2;

    /**
     * The number of JRaft's own heartbeats within its election timeout, which is {@link ElectionTimers#JRAFT_TIMEOUTS}
     * times the configured one. They are rare, since each wakes nine threads with its response, but one may be lost.
     */
    static final int HEARTBEATS_PER_TIMEOUT = 2;

    private static final int CONNECT_TIMEOUT_MS = 1_000;

    private final RaftSettings settings;
    private final RaftEnvironment environment;
    private final Node node;
    private final RaftQuorum quorum;
    private final RaftStorage storage;
    private final RaftMembers members;
    private final ShardWatchdog watchdog;
    private final VoterConnections connections;
    private final MetadataStateMachine machine;
    private final QuorumEventQueue events;
    private final FixedThreadsExecutorGroup senders;
    private final ElectionOrder order;
    private final ElectionTimers timers;
    private final RaftMetrics metrics;

    /**
     * Creates a node that is inactive until {@link #start}. Its {@link #quorum} is available before that, so that the
     * listener can be created with it.
     */
    public RaftNode(RaftSettings settings, RaftEnvironment environment) {
        RaftRuntime.prepare();
        this.settings = settings;
        this.environment = environment;
        node = RaftServiceFactory.createRaftNode(RaftRuntime.GROUP, settings.selfPeer());
        events = new QuorumEventQueue(environment.shard(), environment.faults());
        SnapshotGenerator snapshotGenerator = new SnapshotGenerator(environment.log().disk(),
                environment.snapshots(), node, settings.bytesBetweenSnapshots());
        order = new ElectionOrder(settings.self().nodeId());
        timers = new ElectionTimers(SharedRaftTimers.timerOn(environment.transport().eventLoop()),
                SharedRaftTimers.timer(), environment.log().clock(), settings.elections(), order,
                environment.transport().peers().roundTrips()::congestionMs);
        storage = new RaftStorage(settings.directory(), environment.log(), settings.log(),
                timers.votes()::beginLocalStep);
        members = new RaftMembers(node, environment.shard(), environment.transport().workers(),
                environment.log().clock(), storage::lastIndex, environment.addresses()::addressOf);
        connections = new VoterConnections(node, settings.self().nodeId(), environment.addresses());
        machine = new MetadataStateMachine(events, environment.faults(), snapshotGenerator,
                members::onLeading, order, connections);
        watchLeader();
        senders = DefaultFixedThreadsExecutorGroupFactory.INSTANCE.newExecutorGroup(1, "raft-sender-",
                SEND_QUEUE, true);
        Resignation resignation = new Resignation(node, machine::leadingTerm);
        CommitLatency latency = new CommitLatency(environment.log().clock());
        quorum = new RaftQuorum(node, environment.shard(), environment.transport().workers(), events,
                resignation, latency);
        metrics = new RaftMetrics(node, storage, latency);
        watchdog = new ShardWatchdog(environment.shard(), environment.transport().workers(), resignation,
                timers.slowness());
    }

    private void watchLeader() {
        LeaderFailureDetector detector = new LeaderFailureDetector(order, timers,
                new TcpPortProbe(environment.transport(), environment.shard()),
                environment.addresses()::addressOf);
        environment.port().registerControllerDisconnectedListener(detector::onControllerDisconnected);
        environment.port().setVoteGuard(
                new LeaderStickiness(this::isLeaderOrTransferring, timers, order, storage::onVoteRequest));
        environment.port().registerLeaderContactListener(timers::onLeaderContact);
        environment.port().registerLeaderMessageListener(timers::onLeaderMessage);
    }

    /**
     * Opens the log and the latest snapshot, and joins the quorum; may be called once. The listener may be called
     * before this method returns. If it fails, nothing is left to be closed.
     *
     * @param firstVoters the voters of a quorum that is formed by this start, including this node; empty when the
     *     quorum exists and contains this node or will add it. Ignored on a node that has a log
     * @param listener receives the quorum's events
     * @throws RaftRefused when the data on disk is damaged or in use by another process
     * @throws IOException when the disk fails
     */
    public void start(List<Voter> firstVoters, QuorumListener listener) throws IOException, RaftRefused {
        events.setListener(listener);
        RaftNodeOptions options = new RaftNodeOptions(environment.transport(), environment.addresses(),
                members, new RaftCallTimes(environment.log().clock(), timers),
                timers.heartbeatSettings(this::isLeaderOrTransferring));
        storage.configure(options);
        configure(options);
        List<Voter> founders = environment.addresses().names().ofFounders(firstVoters);
        options.setInitialConf(RaftSettings.configuration(founders));
        assumeName(founders);
        if (node.init(options) && machine.refusal() == null) {
            options.started();
            machine.onStarted();
            watchdog.start();
            connections.start();
            return;
        }
        close();
        String refusal = machine.refusal();
        if (refusal == null)
            refusal = storage.refusal();
        throw new RaftRefused(
                refusal == null ? "Failed to start the raft node; see the log for the cause." : refusal);
    }

    /**
     * Gives JRaft's node the name that the quorum has for it. That is known only now, from the log or from the other
     * voters, while the node was needed earlier; JRaft does not use the name before the node is initialized.
     */
    private void assumeName(List<Voter> founders) throws IOException {
        List<Voter> stored;
        try {
            stored = StoredConfiguration.read(storage,
                    new MetadataDirectory(environment.log().disk(), settings.directory()));
        } catch (IOException e) {
            storage.close();
            throw e;
        }
        environment.addresses().warnIfAlone(stored);
        PeerId name = RaftSettings
                .peer(environment.addresses().chooseOwnName(stored.isEmpty() ? founders : stored));
        if (!(node instanceof NodeImpl raft && raft.getServerId().parse(name.toString())
                && node.getNodeId().getPeerId().equals(name)))
            throw new IllegalStateException("JRaft's node does not accept the name " + name);
        SharedRaftTimers.register(node.getNodeId(), timers);
        NodeManager.getInstance().addAddress(name.getEndpoint());
    }

    private void configure(RaftNodeOptions options) {
        options.setFsm(machine);
        options.setElectionTimeoutMs(ElectionTimers.JRAFT_TIMEOUTS * settings.elections().timeoutMs());
        options.setSnapshotIntervalSecs(0);
        options.setDisableCli(true);
        options.setApplyTaskMode(ApplyTaskMode.NonBlocking);
        options.setRpcConnectTimeoutMs(CONNECT_TIMEOUT_MS);
        options.setRpcDefaultTimeout(settings.sending().timeoutMs());
        options.setRpcProcessorThreadPoolSize(RPC_THREADS);
        options.setAppendEntriesExecutors(senders);
        options.setSharedTimerPool(true);
        options.setSharedElectionTimer(true);
        options.setSharedVoteTimer(true);
        options.setSharedStepDownTimer(true);
        options.setSharedSnapshotTimer(true);
        RaftOptions raft = options.getRaftOptions();
        raft.setMaxElectionDelayMs(ElectionTimers.JRAFT_DELAY_MS);
        raft.setMaxBodySize(settings.sending().entryBytes());
        raft.setMaxByteCountPerRpc(settings.sending().snapshotBytes());
        raft.setElectionHeartbeatFactor(HEARTBEATS_PER_TIMEOUT);
        raft.setApplyBatch(APPLY_BATCH);
    }

    /** The interface through which the active controller proposes entries. */
    public MetadataQuorum quorum() {
        return quorum;
    }

    /**
     * The time of this leader's last contact with the leader before it; empty unless the given node was that leader.
     * By the monotonic clock; callable on any thread.
     */
    public OptionalLong formerLeaderContactNanos(int nodeId) {
        return order.isFormerLeader(nodeId) ? timers.lastContactNanos() : OptionalLong.empty();
    }

    /** Returns whether this leader is probably cut off from a majority of the voters. Safe on any thread. */
    public boolean hasLostMajority(Collection<Integer> voters) {
        return members.majority().silentMs(settings.self().nodeId(),
                voters) > (long) ElectionTimers.JRAFT_TIMEOUTS * settings.elections().timeoutMs();
    }

    /**
     * Returns for how long another voter may have been the leader without this one knowing. Voters elect nobody within an
     * election timeout after their last contact with a leader. Safe on any thread.
     */
    public int leadershipDoubtMs(Collection<Integer> voters) {
        long unconfirmedMs = members.majority().unconfirmedMs(settings.self().nodeId(), voters);
        return Math.clamp(unconfirmedMs - settings.elections().timeoutMs(), 0, Integer.MAX_VALUE);
    }

    /** The voters and their progress. */
    public QuorumMembers members() {
        return members;
    }

    /** The metrics of this node's part in the quorum. */
    public MetricSource metrics() {
        return metrics;
    }

    /** Whether this node knows a leader, which it may be itself. Callable on any thread that may block. */
    public boolean hasLeader() {
        return node.getLeaderId() != null;
    }

    /**
     * Whether committed entries are waiting because the controller's shard does not keep up. Callable on any thread.
     */
    public boolean isBlockedByShard() {
        return events.isBlocking();
    }

    /**
     * Transfers leadership, if this node has it, to the voter with the longest log. Blocks until that has happened, or
     * for {@link #TRANSFER_TIMEOUT_MS}.
     */
    public void transferLeadership() throws InterruptedException {
        long end = environment.log().clock().monotonicNanos()
                + TimeUnit.MILLISECONDS.toNanos(TRANSFER_TIMEOUT_MS);
        CountDownLatch never = new CountDownLatch(1);
        while (isLeaderOrTransferring() && environment.log().clock().monotonicNanos() < end) {
            if (node.isLeader(false) && !node.transferLeadershipTo(Resignation.transferTarget(node)).isOk())
                return;
            never.await(1, TimeUnit.MILLISECONDS);
        }
    }

    /**
     * Whether this node is the leader or is transferring its leadership. JRaft does not report a leader in transfer as
     * one, but stopping it would abort the transfer.
     */
    boolean isLeaderOrTransferring() {
        return node.isLeader(false) || node.getNodeState() == State.STATE_TRANSFERRING;
    }

    /** Steps down if this node is the leader, stops, and closes the log. Blocks until JRaft's threads have ended. */
    @Override
    public void close() {
        machine.onStopping();
        watchdog.stop();
        connections.stop();
        try {
            events.close();
            node.shutdown(null);
            // join() waits for the log's thread, which does not exist when the log could not be opened.
            // JRaft's shutdown calls it too, on its pool.
            if (storage.logRefusal() == null)
                node.join();
            else
                RaftRuntime.replaceThread();
            storage.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            LOG.warn("Interrupted while stopping the raft node");
        } finally {
            SharedRaftTimers.unregister(node.getNodeId());
            NodeManager.getInstance().removeAddress(node.getNodeId().getPeerId().getEndpoint());
            senders.shutdownGracefully();
        }
    }
}
