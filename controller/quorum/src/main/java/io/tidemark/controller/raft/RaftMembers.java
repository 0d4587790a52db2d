package io.tidemark.controller.raft;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.alipay.sofa.jraft.util.Endpoint;
import io.tidemark.common.config.Voter;
import io.tidemark.common.port.Clock;
import io.tidemark.common.port.Shard;
import io.tidemark.controller.membership.MemberProgress;
import io.tidemark.controller.membership.QuorumMembers;
import io.tidemark.controller.rpc.AppendObserver;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/**
 * The quorum's members, from JRaft's configuration, and the progress of the followers, from their responses to
 * AppendEntries requests. JRaft's methods take its node's lock, so workers call them. Confined to the controller's
 * shard, except {@link #onSend}, which is called on any thread.
 */
final class RaftMembers implements QuorumMembers, AppendObserver {
    /** The maximum number of followers whose progress is recorded: more than any quorum has. */
    private static final int MAX_FOLLOWERS = 256;

    /** How often the connection to a new voter is checked before the voter is added without one. */
    private static final int CONNECT_CHECKS = 100;

    /** The time between two checks, in milliseconds. */
    private static final int CONNECT_CHECK_MS = 20;

    /** How often a new voter may fail to catch up before the change is abandoned. JRaft waits 0.4 s each time. */
    static final int CATCH_UP_ATTEMPTS = 10;

    /** The pause after such a failure, in milliseconds. */
    static final int CATCH_UP_RETRY_MS = 500;

    private final Node node;
    private final Shard shard;
    private final Executor workers;
    private final Clock clock;
    private final LongSupplier lastIndex;
    private final Map<Integer, MemberProgress> progress = new ConcurrentHashMap<>();
    private final SilentVoters silent;
    private final MajorityContact majority;

    /**
     * Creates the members of one node.
     *
     * @param lastIndex the last index of this node's log; called on any thread
     * @param addresses returns the address of the voter with a name
     */
    RaftMembers(Node node, Shard shard, Executor workers, Clock clock, LongSupplier lastIndex,
            UnaryOperator<Voter> addresses) {
        this.node = node;
        this.shard = shard;
        this.workers = workers;
        this.clock = clock;
        this.lastIndex = lastIndex;
        silent = new SilentVoters(clock, addresses);
        majority = new MajorityContact(clock);
        node.addReplicatorStateListener(silent);
    }

    MajorityContact majority() {
        return majority;
    }

    // ---- the configuration

    @Override
    public void voters(Consumer<List<Voter>> callback) {
        shard.requireOwner(this);
        try {
            workers.execute(() -> complete(callback, listPeers()));
        } catch (RejectedExecutionException full) {
            complete(callback, List.of());
        }
    }

    private List<Voter> listPeers() {
        try {
            return node.listPeers().stream().map(RaftSettings::voter).toList();
        } catch (IllegalStateException notLeading) {
            return List.of();
        }
    }

    @Override
    public void add(Voter voter, Consumer<Change> callback) {
        add(voter, CATCH_UP_ATTEMPTS, callback);
    }

    /**
     * Connects to the new voter first, because JRaft fails at once when there is no connection. A process that has just
     * started is slow at first, so one that fails to catch up is tried again.
     */
    private void add(Voter voter, int attemptsLeft, Consumer<Change> callback) {
        connect(voter, CONNECT_CHECKS, () -> change(voter, status -> {
            if (status.getCode() == RaftError.ECATCHUP.getNumber() && attemptsLeft > 1)
                shard.schedule(CATCH_UP_RETRY_MS, () -> add(voter, attemptsLeft - 1, callback));
            else
                callback.accept(outcome(status));
        }, node::addPeer));
    }

    private void connect(Voter voter, int checksLeft, Runnable next) {
        shard.requireOwner(this);
        boolean connected = VoterConnections.isConnected(node, new Endpoint(voter.host(), voter.port()));
        if (connected || checksLeft == 0)
            next.run();
        else
            shard.schedule(CONNECT_CHECK_MS, () -> connect(voter, checksLeft - 1, next));
    }

    @Override
    public void remove(Voter voter, Consumer<Change> callback) {
        change(voter, status -> callback.accept(outcome(status)), node::removePeer);
    }

    private void change(Voter voter, Consumer<Status> callback, BiConsumer<PeerId, Closure> change) {
        shard.requireOwner(this);
        try {
            workers.execute(() -> begin(voter, callback, change));
        } catch (RejectedExecutionException full) {
            complete(callback, new Status(-1, String.valueOf(full.getMessage())));
        }
    }

    /** Starts a change; JRaft throws when there is nothing to change. */
    private void begin(Voter voter, Consumer<Status> callback, BiConsumer<PeerId, Closure> change) {
        try {
            change.accept(RaftSettings.peer(voter), status -> complete(callback, status));
        } catch (IllegalArgumentException | IllegalStateException e) {
            complete(callback, new Status(-1, String.valueOf(e.getMessage())));
        }
    }

    private static Change outcome(Status status) {
        return status.isOk() ? new Change.Done() : new Change.Failed(String.valueOf(status.getErrorMsg()));
    }

    private <T> void complete(Consumer<T> callback, T result) {
        try {
            shard.execute(() -> callback.accept(result));
        } catch (RejectedExecutionException stopping) {
            // A shard rejects tasks once its node stops; then the result is not needed any more.
        }
    }

    // ---- how far followers are

    @Override
    public List<MemberProgress> progress() {
        return List.copyOf(progress.values());
    }

    @Override
    public long logEndOffset() {
        return lastIndex.getAsLong() + 1;
    }

    @Override
    public Consumer<AppendEntriesResponse> onSend(AppendEntriesRequest request) {
        PeerId peer = new PeerId();
        if (!peer.parse(request.getPeerId()))
            return _ -> {};
        long sentMs = clock.wallMs();
        long lastIndexThen = lastIndex.getAsLong();
        return response -> {
            silent.onResponse(peer);
            onResponse(peer.getIdx(), request, response, sentMs, lastIndexThen);
        };
    }

    /** A follower that has the entry before the ones that were sent also has all earlier entries. */
    private void onResponse(int follower, AppendEntriesRequest request, AppendEntriesResponse response,
            long sentMs, long lastIndexThen) {
        if (progress.size() >= MAX_FOLLOWERS && !progress.containsKey(follower))
            return;
        long nowMs = clock.wallMs();
        majority.onResponse(follower, nowMs - sentMs, response.getTerm() <= request.getTerm());
        long matched = request.getPrevLogIndex() + request.getEntriesCount();
        progress.compute(follower, (_, previous) -> {
            long end = previous == null ? 0 : previous.endOffset();
            long caughtUpMs = previous == null ? MemberProgress.NEVER : previous.lastCaughtUpMs();
            if (!response.getSuccess() || response.getTerm() != request.getTerm())
                return new MemberProgress(follower, end, nowMs, caughtUpMs);
            return new MemberProgress(follower, Math.max(end, matched + 1), nowMs,
                    matched >= lastIndexThen ? Math.max(caughtUpMs, sentMs) : caughtUpMs);
        });
    }

    /**
     * Called on any thread when this node becomes the leader: entries that followers had in an earlier term may have
     * been truncated.
     */
    void onLeading() {
        progress.clear();
        majority.onLeading();
    }
}
