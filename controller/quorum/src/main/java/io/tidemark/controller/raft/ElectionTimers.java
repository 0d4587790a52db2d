package io.tidemark.controller.raft;

import com.alipay.sofa.jraft.util.timer.Timer;
import io.tidemark.common.port.Clock;
import io.tidemark.controller.rpc.RaftNodeOptions;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.LongConsumer;

/**
 * Schedules a node's elections: when a follower checks whether its leader is silent, and when a candidate gives up an
 * election.
 *
 * <p>JRaft checks at a random moment between one and one and a half election timeouts, again and again, so that it
 * takes up to two and a half timeouts to detect a failure, and two voters may start an election at the same time and
 * split the vote. Here the time depends on the last contact with the leader and on the node's place in the
 * {@link ElectionOrder}:
 *
 * <pre>
 *   last contact |-- election timeout --|-- half the delay --| first voter |-- 2/3 of the delay --| second voter ...
 * </pre>
 *
 * <p>Before the election timeout has passed no node grants a pre-vote; half the delay is added for a leader that is
 * busy. A node whose pre-vote failed, because others had a later contact with the leader, tries again after 2/3 of the
 * delay, a few times; after that it uses JRaft's random times.
 *
 * <p>A node that was suspended has not read the messages that its leader has sent in the meantime. Therefore a
 * follower's timer expires on the network's thread, behind the unread messages, and a timer that expires late gives
 * the leader one more election timeout, once. Times are extended where the machine, the network or the leader has been slow
 * ({@link QuorumSlowness}), and no timer expires while an election waits for a disk ({@link VoteProgress}).
 * Safe on any thread.
 */
final class ElectionTimers {
    /** The number of quick attempts after a failed pre-vote. */
    private static final int QUICK_ATTEMPTS = 4;

    /**
     * The additional time before an election, in milliseconds: where all nodes were suspended together, the leader
     * sends a heartbeat as soon as they resume.
     */
    private static final int GRACE_MS = 25;

    /** The additional time passes in this many timers, whose delays show a starvation that has only just begun. */
    private static final int GRACE_STEPS = 5;

    /** The increment of the pause between attempts when the leader's process is gone, in milliseconds. */
    private static final int GONE_RETRY_MS = 20;

    /**
     * The time of an election when the leader's process is gone, in milliseconds, multiplied by the node's place in the
     * order: if two voters split the vote, the first one starts the next election while the other one still waits.
     */
    private static final int GONE_VOTE_MS = 200;

    /**
     * The maximum random part that JRaft adds to an election timeout, in milliseconds. It is scaled down to the
     * configured delay here. It is large because JRaft checks for pending linearizable reads at the same interval;
     * there are none, and each check wakes up a thread.
     */
    static final int JRAFT_DELAY_MS = 10_000;

    /**
     * JRaft's election timeout as a multiple of the configured one: JRaft's own heartbeats are that much rarer, and
     * shorter ones are sent in between.
     */
    static final int JRAFT_TIMEOUTS = 3;

    /**
     * The number of heartbeats, without JRaft's own, that a leader sends before the first voter starts an election.
     */
    private static final int HEARTBEATS_BEFORE_ELECTION = 3;

    /**
     * For how many election timeouts a follower that does not respond to JRaft is still sent heartbeats, and a leader
     * stays leader without a majority: one of JRaft's own heartbeats may be lost together with its
     * connection. With JRaft's own 0.9 election timeouts, leaders on a busy machine stepped down although their
     * followers still followed.
     */
    private static final int LEASE_TIMEOUTS = 5;

    /** The number of failed elections after which the next ones get more time, doubled each time. */
    private static final int ELECTIONS_BEFORE_BACKOFF = 2;

    private static final int MAX_BACKOFF_DOUBLINGS = 3;

    private static final long NEVER = Long.MIN_VALUE;

    private final Clock clock;
    private final RaftSettings.Elections elections;
    private final ElectionOrder order;
    private final QuorumSlowness slowness;
    private final VoteProgress votes;
    private final ExtendableTimer electionTimer;
    private final ExtendableTimer voteTimer;
    private final ExtendableTimer stepDownTimer;
    private volatile long lastContactNanos = NEVER;

    /** The start of the leader's silence: the last contact, or the time at which it was given a new timeout. */
    private volatile long silentSinceNanos = NEVER;

    /** The last contact with the leader when it was last given a new timeout. */
    private volatile long extendedContactNanos = NEVER;

    /** When this node last granted a pre-vote. */
    private volatile long preVoteGrantedNanos = NEVER;

    private volatile boolean isGone;

    /** The leader's process is gone, and it is this node's turn to start an election. */
    private volatile boolean isOwnTurn;

    /**
     * Attempts since the last contact with the leader; modified by one thread at a time, under JRaft's lock of the
     * timer.
     */
    private int attempts;

    /** Elections that this node has started since it last had a leader. */
    private final AtomicInteger electionsStarted = new AtomicInteger();

    /**
     * Creates the timers of one node.
     *
     * @param network expires on the thread that reads the leader's messages
     * @param timer runs the tasks, which may block
     */
    ElectionTimers(Timer network, Timer timer, Clock clock, RaftSettings.Elections elections,
            ElectionOrder order, IntSupplier congestionMs) {
        this.clock = clock;
        this.elections = elections;
        this.order = order;
        // A leader skips a heartbeat that is due shortly after one of JRaft's.
        slowness = new QuorumSlowness(clock, elections, 2 * heartbeatIntervalMs(), congestionMs);
        votes = new VoteProgress(clock, elections);
        LongConsumer lag = slowness::onTimerExpired;
        electionTimer = new ExtendableTimer(network, timer, clock, lag, new ElectionDelays());
        voteTimer = new ExtendableTimer(network, timer, clock, lag, new VoteDelays());
        stepDownTimer = new ExtendableTimer(timer, timer, clock, lag, new StepDownDelays());
    }

    QuorumSlowness slowness() {
        return slowness;
    }

    VoteProgress votes() {
        return votes;
    }

    /** Measures the silence before a message of the leader of a term. On the network's thread. */
    void onLeaderMessage(long term) {
        if (isLate(electionTimer.overdueMs()))
            slowness.onOwnPause();
        slowness.onLeaderMessage(term);
    }

    /**
     * Called for each message from a leader. A deposed leader counts as well: that only delays this node's election.
     */
    void onLeaderContact() {
        long now = clock.monotonicNanos();
        lastContactNanos = now;
        silentSinceNanos = now;
        votes.onDecided();
        isGone = false;
        isOwnTurn = false;
    }

    /**
     * Called when this node has granted a pre-vote. Where the leader's process is gone, voters start elections quickly
     * one after the other, and this node's own one would take the vote away from the candidate.
     */
    void onPreVoteGranted() {
        preVoteGrantedNanos = clock.monotonicNanos();
    }

    /** How much longer the candidate that was granted a pre-vote has to be elected, in milliseconds. */
    private long remainingForCandidateMs() {
        long since = preVoteGrantedNanos;
        return since == NEVER ? 0 : Math.max(0, GONE_VOTE_MS - msSince(since));
    }

    /**
     * Returns the extension of a timer that must not expire until some time after the last step of an election. It is
     * a turn at most, since the election may be decided meanwhile.
     */
    private long extensionForVotesMs(long waitMs) {
        return votes.isUnderWay() ? turnMs() : Math.min(turnMs(), votes.remainingMs(waitMs));
    }

    /**
     * Called when this node has voted for another one, which may be the leader by now and gets an election timeout to
     * make contact.
     */
    void onVoted() {
        silentSinceNanos = clock.monotonicNanos();
        isGone = false;
        isOwnTurn = false;
    }

    /**
     * Called when the leader's process has ended: until the next contact with a leader, this node supports an
     * election.
     */
    void onLeaderGone() {
        isGone = true;
    }

    /**
     * Starts an election, unless another candidate may be elected in a moment. If the leader's process is gone, it is
     * repeated until there is another leader.
     */
    void startElection() {
        isOwnTurn = isGone;
        electionTimer.expireAfter(isGone ? remainingForCandidateMs() : 0);
    }

    /** The time of the last message from a leader, by the monotonic clock; empty before the first one. */
    OptionalLong lastContactNanos() {
        long lastContact = lastContactNanos;
        return lastContact == NEVER ? OptionalLong.empty() : OptionalLong.of(lastContact);
    }

    /** Whether this node considers its leader alive; it grants no pre-vote then. */
    boolean hasLeader() {
        long since = silentSinceNanos;
        return since != NEVER && !isGone && msSince(since) < leaderTimeoutMs();
    }

    /** Returns the heartbeats that this node sends as a leader, and the silence that it allows as a follower. */
    RaftNodeOptions.HeartbeatSettings heartbeatSettings(BooleanSupplier leads) {
        return new RaftNodeOptions.HeartbeatSettings(heartbeatIntervalMs(), leads, this::maxSilenceMs,
                this::leaseMs);
    }

    private int heartbeatIntervalMs() {
        return Math.max(1, msToFirstVoter() / HEARTBEATS_BEFORE_ELECTION);
    }

    /** How long a leader waits for responses of a majority. A follower stores a new term before its first one. */
    int leaseMs() {
        return LEASE_TIMEOUTS * elections.timeoutMs() + slowness.leaseExtensionMs() + votes.patienceMs();
    }

    /** While there is contact with the leader, JRaft's own heartbeats may be rare. */
    private int maxSilenceMs() {
        if (isGone)
            return 0;
        return hasLeader() ? leaderTimeoutMs() + (LEASE_TIMEOUTS - 1) * elections.timeoutMs()
                : extendedTimeoutMs();
    }

    private long msSince(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(clock.monotonicNanos() - nanos);
    }

    private int extendedTimeoutMs() {
        return elections.timeoutMs() + slowness.lagExtensionMs();
    }

    /** How long a leader may be silent: one that has made contact, or one that was given a new timeout. */
    private int leaderTimeoutMs() {
        boolean isKnown = lastContactNanos == silentSinceNanos;
        return elections.timeoutMs()
                + (isKnown ? slowness.leaderExtensionMs() : slowness.measuredExtensionMs());
    }

    private boolean isLate(long lateMs) {
        return lateMs >= elections.timeoutMs() / 2;
    }

    /** Adds the lag and a random part of the configured delay to a timeout. */
    private long randomizedMs(int timeoutMs, long jraftMs) {
        long lagMs = slowness.lagExtensionMs();
        return timeoutMs + lagMs + randomPartMs(elections.delayMs() + lagMs, jraftMs);
    }

    /** Scales the random part of JRaft's timeout to a maximum. */
    private long randomPartMs(long maxMs, long jraftMs) {
        return Math.max(0, jraftMs - (long) JRAFT_TIMEOUTS * elections.timeoutMs()) * maxMs / JRAFT_DELAY_MS;
    }

    /** JRaft's election timer: runs its task when the leader may have failed. */
    Timer electionTimer() {
        return electionTimer;
    }

    /** JRaft's vote timer: runs its task when an election has failed. */
    Timer voteTimer() {
        return voteTimer;
    }

    /** JRaft's step-down timer: runs its task, which checks whether a majority follows. */
    Timer stepDownTimer() {
        return stepDownTimer;
    }

    private long turnMs() {
        return Math.max(1, 2L * elections.delayMs() / 3);
    }

    private int msToFirstVoter() {
        return elections.timeoutMs() + elections.delayMs() / 2;
    }

    /**
     * How much longer the leader may be silent before this node starts an election. Where timers are lagging, at most
     * the time without lag is returned: a timer must expire now and then to measure whether the lag has ended.
     */
    private long remainingMs(int votersBefore) {
        long withoutLagMs = msToFirstVoter() + votersBefore * turnMs();
        long lagMs = (long) leaderTimeoutMs() - elections.timeoutMs();
        return Math.min(withoutLagMs, withoutLagMs + lagMs - msSince(silentSinceNanos));
    }

    private final class ElectionDelays implements ExtendableTimer.DelayPolicy {
        /** The silence that was last given additional time, and the steps left; confined to the network's thread. */
        private long graceGivenNanos = NEVER;
        private int graceStepsLeft;

        @Override
        public long initialDelayMs(long jraftMs) {
            OptionalInt before = order.votersBefore();
            if (silentSinceNanos == NEVER || before.isEmpty())
                return randomizedMs(elections.timeoutMs(), jraftMs);
            long remainingMs = remainingMs(before.getAsInt());
            if (remainingMs > 0 && !isOwnTurn) {
                attempts = 0;
                electionsStarted.set(0);
                return remainingMs;
            }
            if (++attempts > QUICK_ATTEMPTS)
                return randomizedMs(elections.timeoutMs(), jraftMs);
            return isOwnTurn ? Math.max((long) attempts * GONE_RETRY_MS, remainingForCandidateMs())
                    : turnMs();
        }

        @Override
        public long extensionMs(long lateMs) {
            if (isLate(lateMs))
                slowness.onOwnPause();
            long votesMs = extensionForVotesMs(votes.patienceMs());
            if (votesMs > 0)
                return votesMs;
            if (silentSinceNanos == NEVER)
                return 0;
            if (isOwnTurn)
                return remainingForCandidateMs();
            long lastContact = lastContactNanos;
            if (isLate(lateMs) && extendedContactNanos != lastContact) {
                extendedContactNanos = lastContact;
                silentSinceNanos = clock.monotonicNanos();
            }
            long remainingMs = remainingMs(order.votersBefore().orElse(0));
            return remainingMs > 0 ? remainingMs : nextGraceStepMs();
        }

        private long nextGraceStepMs() {
            if (graceGivenNanos != silentSinceNanos) {
                graceGivenNanos = silentSinceNanos;
                graceStepsLeft = GRACE_STEPS;
            }
            if (graceStepsLeft == 0)
                return 0;
            graceStepsLeft--;
            return GRACE_MS / GRACE_STEPS;
        }
    }

    private final class VoteDelays extends ExtendedOnce {
        private volatile long latestJraftMs;
        private volatile long latestDelayMs;

        @Override
        public long initialDelayMs(long jraftMs) {
            latestJraftMs = jraftMs;
            latestDelayMs = nextDelayMs(jraftMs);
            return latestDelayMs;
        }

        /** The random part grows with the time of a vote, so that distant candidates do not collide again. */
        @Override
        public long extensionMs(long lateMs) {
            long votesMs = extensionForVotesMs(
                    latestDelayMs + randomPartMs(votes.patienceMs(), latestJraftMs));
            return votesMs > 0 ? votesMs : super.extensionMs(lateMs);
        }

        private long nextDelayMs(long jraftMs) {
            int failedBefore = electionsStarted.getAndIncrement();
            int doublings = Math.clamp(failedBefore - ELECTIONS_BEFORE_BACKOFF + 1L, 0,
                    MAX_BACKOFF_DOUBLINGS);
            long delayMs = randomizedMs(elections.voteTimeoutMs(), jraftMs) << doublings;
            if (!isOwnTurn)
                return delayMs;
            long place = order.votersBefore().orElse(0) + 1L;
            return Math.min(delayMs, (place * GONE_VOTE_MS) << Math.min(failedBefore, MAX_BACKOFF_DOUBLINGS));
        }
    }

    private final class StepDownDelays extends ExtendedOnce {
        @Override
        public long initialDelayMs(long jraftMs) {
            electionsStarted.set(0);
            votes.onDecided();
            isGone = false;
            isOwnTurn = false;
            return jraftMs;
        }
    }

    /** Extends the timer once when it expires late, because responses may have arrived that are not read yet. */
    private abstract class ExtendedOnce implements ExtendableTimer.DelayPolicy {
        private volatile boolean wasExtended;

        @Override
        public long extensionMs(long lateMs) {
            wasExtended = isLate(lateMs) && !wasExtended;
            return wasExtended ? elections.timeoutMs() : 0;
        }
    }
}
