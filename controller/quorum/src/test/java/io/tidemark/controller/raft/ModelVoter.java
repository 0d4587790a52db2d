package io.tidemark.controller.raft;

import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.util.RepeatedTimer;
import com.alipay.sofa.jraft.util.timer.Timer;
import io.tidemark.common.metadata.image.ClusterImage;
import io.tidemark.common.metadata.image.Events;
import io.tidemark.common.metadata.record.MetadataRecord;
import io.tidemark.controller.rpc.RaftNodeOptions;
import io.tidemark.sim.SeededRandomness;
import io.tidemark.sim.SimulatedProcess;
import io.tidemark.sim.SimulatedScheduler;
import io.tidemark.sim.SimulatedShard;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * A model of the elections of JRaft's node, in virtual time, with the production timers and vote guard. There is no
 * log, so a candidate's log is always long enough. Each process has two threads: the network's and JRaft's.
 */
final class ModelVoter {
    static final RaftSettings.Elections ELECTIONS = new RaftSettings.Elections(300, 300, 150);
    private static final int JRAFT_MS = ElectionTimers.JRAFT_TIMEOUTS * ELECTIONS.timeoutMs();
    private static final int HEARTBEAT_MS = JRAFT_MS / RaftNode.HEARTBEATS_PER_TIMEOUT;

    /** The maximum delay of a message. */
    static final int MAX_LINK_MS = 3;

    private enum Role {
        FOLLOWER,
        CANDIDATE,
        LEADER
    }

    final int id;
    final SimulatedProcess process;
    final ElectionTimers timers;
    private final SimulatedScheduler scheduler;
    private final SeededRandomness randomness;
    private final Map<Integer, ModelVoter> quorum;
    private final SimulatedShard network;
    private final SimulatedShard jraft;
    private final ElectionOrder order;
    private final LeaderStickiness stickiness;
    private final RaftNodeOptions.HeartbeatSettings heartbeatSettings;
    private final RepeatedTimer electionTimer;
    private final RepeatedTimer voteTimer;
    private final RepeatedTimer stepDownTimer;
    private final Set<Integer> votes = new HashSet<>();
    private final Map<Integer, Long> lastResponseMs = new HashMap<>();
    private Role role = Role.FOLLOWER;
    private int term;
    private int latestLeaderTerm;
    private int votedFor;
    private int leader;
    private long leaderMs;

    /** Returns an image with these voters. */
    static ClusterImage imageOf(IntStream voters) {
        List<MetadataRecord> events = voters.mapToObj(id -> Events.voterAdded(id, new Uuid(id, 1))).toList();
        return ClusterImage.EMPTY.replay(events, 1).after();
    }

    /** @param quorum all voters by their ids; must contain this one before time advances */
    ModelVoter(int id, SimulatedScheduler scheduler, SeededRandomness randomness, ClusterImage image,
            Map<Integer, ModelVoter> quorum) {
        this.id = id;
        this.scheduler = scheduler;
        this.randomness = randomness;
        this.quorum = quorum;
        process = scheduler.process("voter-" + id);
        network = process.shard("network-" + id);
        jraft = process.shard("jraft-" + id);
        order = new ElectionOrder(id);
        order.onImage(image);
        timers = new ElectionTimers(new SimulatedTimer(network), new SimulatedTimer(jraft), scheduler.clock(),
                ELECTIONS, order, () -> 0);
        stickiness = new LeaderStickiness(this::leads, timers, order, _ -> {});
        heartbeatSettings = timers.heartbeatSettings(this::leads);
        electionTimer = timer(JRAFT_MS, timers.electionTimer(), this::onElectionTimeout);
        voteTimer = timer(JRAFT_MS, timers.voteTimer(), this::onVoteTimeout);
        stepDownTimer = timer(JRAFT_MS / 2, timers.stepDownTimer(), this::onStepDownTimeout);
        jraft.execute(electionTimer::start);
    }

    private RepeatedTimer timer(int ms, Timer timer, Runnable task) {
        return new RepeatedTimer("timer", ms, timer) {
            @Override
            protected void onTrigger() {
                task.run();
            }

            @Override
            protected int adjustTimeout(int timeoutMs) {
                return timeoutMs < JRAFT_MS ? timeoutMs
                        : timeoutMs + randomness.nextInt(ElectionTimers.JRAFT_DELAY_MS);
            }
        };
    }

    boolean leads() {
        return role == Role.LEADER;
    }

    int term() {
        return term;
    }

    private long nowMs() {
        return scheduler.clock().elapsedMs();
    }

    private boolean isMajority(int voters) {
        return voters > quorum.size() / 2;
    }

    private void sendToOthers(Consumer<ModelVoter> message) {
        quorum.values().stream().filter(each -> each.id != id).forEach(each -> send(each, message));
    }

    /** Delivers a message on the other node's network thread, in the order of arrival. */
    private void send(ModelVoter to, Consumer<ModelVoter> message) {
        to.network.schedule(1 + randomness.nextInt(MAX_LINK_MS), () -> message.accept(to));
    }

    // ---- elections

    private boolean hasValidLeader() {
        return nowMs() - leaderMs < heartbeatSettings.maxSilenceMs().getAsInt();
    }

    private void onElectionTimeout() {
        if (role != Role.FOLLOWER || hasValidLeader())
            return;
        leader = 0;
        order.onNoLeader();
        startPreVote();
    }

    private void startPreVote() {
        votes.clear();
        requestVotes(term + 1, true);
    }

    private void startElection() {
        electionTimer.stop();
        role = Role.CANDIDATE;
        term++;
        votedFor = id;
        voteTimer.start();
        votes.clear();
        requestVotes(term, false);
    }

    private void requestVotes(int forTerm, boolean isPre) {
        votes.add(id);
        RequestVoteRequest request = RequestVoteRequest.newBuilder().setGroupId("model").setPeerId("any")
                .setServerId(new PeerId("host", 9093, id).toString()).setTerm(forTerm).setPreVote(isPre)
                .setLastLogIndex(1).setLastLogTerm(1).build();
        int requestTerm = term;
        sendToOthers(other -> other.jraft.execute(() -> {
            boolean granted = other.grants(request, id);
            int responseTerm = other.term;
            other.send(this,
                    me -> me.jraft.execute(
                            () -> me.responseTerm(other.id, requestTerm, isPre, granted, responseTerm)));
        }));
    }

    private boolean grants(RequestVoteRequest request, int candidate) {
        if (stickiness.refuses(request))
            return false;
        if (request.getPreVote()) {
            boolean granted = request.getTerm() >= term && (leader == 0 || !hasValidLeader());
            if (granted)
                stickiness.onPreVoteGranted();
            return granted;
        }
        if (request.getTerm() > term)
            stepDown((int) request.getTerm());
        if (request.getTerm() < term || (votedFor != 0 && votedFor != candidate))
            return false;
        stepDown(term);
        votedFor = candidate;
        stickiness.onVoted();
        return true;
    }

    private void responseTerm(int voter, int requestTerm, boolean isPre, boolean granted, int answeredTerm) {
        if (role != (isPre ? Role.FOLLOWER : Role.CANDIDATE) || requestTerm != term)
            return;
        if (answeredTerm > term) {
            stepDown(answeredTerm);
            return;
        }
        if (granted)
            votes.add(voter);
        if (!granted || !isMajority(votes.size()))
            return;
        if (isPre)
            startElection();
        else
            lead();
    }

    private void onVoteTimeout() {
        if (role != Role.CANDIDATE)
            return;
        stepDown(term);
        startPreVote();
    }

    private void stepDown(int to) {
        voteTimer.stop();
        stepDownTimer.stop();
        role = Role.FOLLOWER;
        leader = 0;
        order.onNoLeader();
        leaderMs = nowMs();
        if (to > term)
            votedFor = 0;
        term = to;
        electionTimer.restart();
    }

    // ---- leading

    private void lead() {
        voteTimer.stop();
        role = Role.LEADER;
        leader = id;
        order.onLeading();
        lastResponseMs.clear();
        quorum.keySet().forEach(each -> lastResponseMs.put(each, nowMs()));
        stepDownTimer.start();
        int led = term;
        sendAppendEntries(led);
        network.execute(() -> sendHeartbeats(led));
    }

    private void onStepDownTimeout() {
        if (leads() && !isMajority((int) quorum.keySet().stream().filter(this::isAlive).count()))
            stepDown(term);
    }

    private boolean isAlive(int voter) {
        return voter == id
                || nowMs() - lastResponseMs.getOrDefault(voter, 0L) <= heartbeatSettings.leaseMs().getAsInt();
    }

    private void sendAppendEntries(int led) {
        if (!leads() || term != led)
            return;
        sendToOthers(other -> {
            other.latestLeaderTerm = Math.max(other.latestLeaderTerm, led);
            other.timers.onLeaderMessage(led);
            other.timers.onLeaderContact();
            other.jraft.execute(() -> other.follow(this, led));
        });
        jraft.schedule(HEARTBEAT_MS, () -> sendAppendEntries(led));
    }

    private void follow(ModelVoter from, int led) {
        if (led >= term) {
            if (led > term || role != Role.FOLLOWER || leader == 0)
                stepDown(led);
            leader = from.id;
            leaderMs = nowMs();
            order.onFollowing(new PeerId("host", 9093, from.id), led);
        }
        int responseTerm = term;
        send(from, me -> me.jraft.execute(() -> me.onAppendResponse(id, responseTerm)));
    }

    private void onAppendResponse(int voter, int responseTerm) {
        if (responseTerm > term)
            stepDown(responseTerm);
        else
            lastResponseMs.put(voter, nowMs());
    }

    private void sendHeartbeats(int led) {
        if (!leads() || term != led)
            return;
        sendToOthers(other -> {
            other.timers.onLeaderMessage(led);
            if (other.latestLeaderTerm == led)
                other.timers.onLeaderContact();
        });
        network.schedule(heartbeatSettings.intervalMs(), () -> sendHeartbeats(led));
    }

    /** Returns the leader of the latest term; null if there is none. */
    static @Nullable ModelVoter leader(Map<Integer, ModelVoter> quorum) {
        return quorum.values().stream().filter(ModelVoter::leads)
                .max(Comparator.comparingInt(ModelVoter::term))
                .orElse(null);
    }
}
