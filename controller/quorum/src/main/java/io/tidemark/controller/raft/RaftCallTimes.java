package io.tidemark.controller.raft;

import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import com.google.protobuf.Message;
import io.tidemark.common.peer.DelayAllowance;
import io.tidemark.common.port.Clock;
import io.tidemark.controller.rpc.RaftCallMonitor;

/**
 * Measures how long the other voters take to respond, and extends the timeouts of requests to them accordingly. A
 * response after its timeout is lost, so with fixed timeouts a slow quorum would neither elect a leader nor keep one.
 * Safe on any thread.
 */
final class RaftCallTimes implements RaftCallMonitor {
    /** The maximum extension of the timeout of a request with entries, in milliseconds. */
    static final int MAX_APPEND_ALLOWANCE_MS = 10_000;

    private static final int HALF_LIFE_MS = 10_000;

    private final Clock clock;
    private final ElectionTimers timers;
    private final DelayAllowance appends;

    RaftCallTimes(Clock clock, ElectionTimers timers) {
        this.clock = clock;
        this.timers = timers;
        appends = new DelayAllowance(clock, MAX_APPEND_ALLOWANCE_MS, HALF_LIFE_MS);
    }

    @Override
    public MonitoredCall onSend(Message request, long jraftTimeoutMs) {
        return switch (request) {
            case RequestVoteRequest vote -> vote(vote);
            case AppendEntriesRequest append when isHeartbeat(append) -> heartbeat();
            case AppendEntriesRequest _ -> append(jraftTimeoutMs);
            default -> NONE.onSend(request, jraftTimeoutMs);
        };
    }

    /** JRaft's probes have no entries either, but empty data; a follower answers them behind earlier entries. */
    private static boolean isHeartbeat(AppendEntriesRequest request) {
        return request.getEntriesCount() == 0 && !request.hasData();
    }

    private MonitoredCall vote(RequestVoteRequest request) {
        VoteProgress votes = timers.votes();
        VoteProgress.SentRequest sent = votes.onSent(request.getPeerId(), request.getPreVote());
        return new MonitoredCall(votes.responseTimeoutMs(), response -> {
            votes.onEnded(sent, response instanceof RequestVoteResponse vote && !vote.getGranted());
            // JRaft would begin a term on a late pre-vote, although the leader is back or this node has voted since.
            boolean isObsolete = request.getPreVote() && (votes.isUnderWay() || timers.hasLeader());
            return isObsolete && response instanceof RequestVoteResponse vote
                    ? vote.toBuilder().setGranted(false).build()
                    : response;
        });
    }

    /** A response is of use for as long as it can renew the lease. */
    private MonitoredCall heartbeat() {
        long sentMs = clock.monotonicMs();
        return new MonitoredCall(timers.leaseMs(), response -> {
            if (response != null)
                timers.slowness().onRoundTrip(clock.monotonicMs() - sentMs);
            return response;
        });
    }

    /** A call that has timed out counts too, since the follower's fsync may have taken even longer. */
    private MonitoredCall append(long jraftTimeoutMs) {
        long sentMs = clock.monotonicMs();
        return new MonitoredCall(jraftTimeoutMs + appends.allowanceMs(), response -> {
            appends.observe(clock.monotonicMs() - sentMs);
            return response;
        });
    }
}
