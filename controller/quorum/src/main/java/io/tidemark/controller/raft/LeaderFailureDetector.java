package io.tidemark.controller.raft;

import io.tidemark.common.config.Voter;
import io.tidemark.controller.call.PortProbe;
import io.tidemark.controller.call.PortProbe.ProbeResult;
import io.tidemark.controller.raft.ElectionOrder.FollowedLeader;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects that the leader's process has ended, before the election timeout: its connection has closed, and its port
 * refuses connections. Then the voters start pre-votes one after the other. A majority must have detected the failure,
 * so a single node that cannot reach the leader does not end its term. In all other cases the {@link ElectionTimers}
 * decide. Safe on any thread.
 *
 * @param addresses returns the address of the voter with a name
 */
record LeaderFailureDetector(ElectionOrder order, ElectionTimers timers, PortProbe probe,
        UnaryOperator<Voter> addresses) {
    /**
     * When the port is probed after the connection has closed, in milliseconds: a process that ends may close its port
     * after its connections, and on a busy machine a probe may fail for other reasons.
     */
    private static final int[] PROBES_AFTER_MS = {0, 40, 80, 120, 160, 320, 640, 1_280, 2_560};

    /**
     * The time between the elections of two voters, in milliseconds; long enough for the first one's pre-vote. It
     * refuses those of the others while it waits for fsyncs.
     */
    private static final int TURN_MS = 120;

    private static final Logger LOG = LoggerFactory.getLogger(LeaderFailureDetector.class);

    /** Called by a worker when a connection of another controller has closed. */
    void onControllerDisconnected(int controller) {
        FollowedLeader lost = order.followedLeader();
        if (lost == null || lost.leader().getIdx() != controller)
            return;
        AtomicBoolean refused = new AtomicBoolean();
        for (int afterMs : PROBES_AFTER_MS) schedule(afterMs, () -> probe(lost, refused));
    }

    private void probe(FollowedLeader lost, AtomicBoolean refused) {
        if (refused.get() || !lost.equals(order.followedLeader()))
            return;
        Voter leader = addresses.apply(RaftSettings.voter(lost.leader()));
        probe.probe(leader.host(), leader.port(), result -> {
            if (result == ProbeResult.REFUSED && refused.compareAndSet(false, true)
                    && lost.equals(order.followedLeader()))
                startElectionInTurn(lost);
        });
    }

    /**
     * Starts an election in this node's turn. A node that is not known as a voter starts none, because it would only
     * disrupt the others.
     */
    private void startElectionInTurn(FollowedLeader lost) {
        timers.onLeaderGone();
        order.votersBefore().ifPresent(before -> schedule(before * TURN_MS, () -> {
            if (!lost.equals(order.followedLeader()))
                return;
            LOG.info("Lost the leader of term {}; starting an election", lost.term());
            timers.startElection();
        }));
    }

    private static void schedule(int ms, Runnable task) {
        ScheduledFuture<?> _ = SharedRaftTimers.scheduler().schedule(task, ms, TimeUnit.MILLISECONDS);
    }
}
