package io.tidemark.controller.raft;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.entity.LeaderChangeContext;
import com.alipay.sofa.jraft.entity.PeerId;
import io.tidemark.controller.raft.ElectionOrder.FollowedLeader;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs who leads the quorum and who votes in it, one line for each change. JRaft's own log is off, since it repeats each
 * attempt of an election. JRaft's thread for the state machine calls it.
 */
final class LeadershipLog {
    /** The time without a leader after which that is logged, in milliseconds; elections take less. */
    static final int NO_LEADER_MS = 2_000;

    private static final Logger LOG = LoggerFactory.getLogger(LeadershipLog.class);

    private final int nodeId;
    private final BiConsumer<Integer, Runnable> timer;
    private @Nullable FollowedLeader last;
    private List<Integer> voters = List.of();

    /** Counts the events of leadership, so that a timer notices a later one. */
    private final AtomicLong events = new AtomicLong();

    private volatile boolean isStopping;

    /** @param timer runs a task once, after a time in milliseconds, on any thread */
    LeadershipLog(int nodeId, BiConsumer<Integer, Runnable> timer) {
        this.nodeId = nodeId;
        this.timer = timer;
    }

    void onLeaderStart() {
        events.incrementAndGet();
    }

    /** Called when this node stops; safe on any thread. */
    void onStopping() {
        isStopping = true;
    }

    /** Called when this node no longer leads a term. */
    void onLeaderStop(int term, Status status) {
        LOG.info("Lost the leadership of term {}: {}", term, reason(status));
        awaitLeader("this node lost term " + term);
    }

    /** A leader that is found again in its term is logged once. */
    void onStartFollowing(LeaderChangeContext context) {
        events.incrementAndGet();
        FollowedLeader leader = new FollowedLeader(context.getLeaderId(), context.getTerm());
        if (leader.equals(last))
            return;
        last = leader;
        LOG.info("Controller {} is the leader of term {}", leader.leader().getIdx(), leader.term());
    }

    void onStopFollowing(LeaderChangeContext context) {
        awaitLeader("controller %d of term %d was lost: %s".formatted(context.getLeaderId().getIdx(),
                context.getTerm(), reason(context.getStatus())));
    }

    /** A controller whose vote was removed has no leader any more, which is no event. */
    private void awaitLeader(String since) {
        long now = events.incrementAndGet();
        if (!voters.isEmpty() && !voters.contains(nodeId))
            return;
        timer.accept(NO_LEADER_MS, () -> {
            if (events.get() == now && !isStopping)
                LOG.warn("This controller has had no leader for {} ms, since {}", NO_LEADER_MS, since);
        });
    }

    /** Called with the voters after each election as well, when they have not changed. */
    void onConfigurationCommitted(Configuration configuration) {
        List<Integer> now = configuration.listPeers().stream().map(PeerId::getIdx).sorted().toList();
        if (now.equals(voters))
            return;
        voters = now;
        LOG.info("The voters are {}", now);
    }

    private static String reason(Status status) {
        String message = status.getErrorMsg();
        return message == null ? status.getRaftError().name() : message;
    }
}
